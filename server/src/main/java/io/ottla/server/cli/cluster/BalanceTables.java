package io.ottla.server.cli.cluster;

import io.ottla.balance.BalanceStatus;
import io.ottla.balance.BalanceStatus.BrokerShare;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import java.io.PrintStream;

/** Prints the balancer's status for people. */
final class BalanceTables {
    private static final int LISTED_MOVES = 20;

    private BalanceTables() {}

    /** The brokers, the first moves, and a summary. */
    static void print(PrintStream out, BalanceStatus status) {
        Table brokers = new Table("BROKER", "RACK", "DISK", "REPLICAS", "PREFERRED LEADERS");
        for (BrokerShare broker : status.brokers()) {
            brokers.row(
                    broker.id(),
                    Words.orDash(broker.rack()),
                    broker.diskPercent() == null ? "-" : broker.diskPercent() + " %",
                    change(broker.replicas(), broker.replicasAfter()),
                    change(broker.leaders(), broker.leadersAfter()));
        }
        brokers.print(out);
        out.println();
        printMoves(out, status);
        out.println(summary(status));
        status.unmet().forEach(goal -> out.println("Unreachable (" + goal.goal() + "): " + goal.message() + "."));
        if (status.paused() != null) {
            out.println("Paused: " + status.paused().message() + ".");
        }
        status.decommissions().forEach(one -> out.println(line(one)));
        status.draining().forEach(directory -> out.println("Draining " + directory + "."));
        if (status.pinnedPartitions() > 0) {
            out.println("Pinned by an operator's own placement: " + Words.count(status.pinnedPartitions(), "partition")
                    + ". --unpin lets the balancer move them.");
        }
    }

    private static String line(BalanceStatus.Decommission one) {
        String left = one.state().equals(BalanceStatus.Decommission.EMPTY)
                ? ""
                : ", with " + Words.count(one.replicas(), "replica") + " (" + Words.bytes(one.bytes()) + ")"
                        + (one.votes() ? " and its vote" : "") + " left";
        return "Decommission of broker " + one.broker() + ": " + one.state() + left
                + (one.message().isEmpty() ? "" : "; " + one.message()) + ".";
    }

    private static String change(int now, int after) {
        return now == after ? Integer.toString(now) : now + " -> " + after;
    }

    private static void printMoves(PrintStream out, BalanceStatus status) {
        if (status.moves().isEmpty()) {
            return;
        }
        Table moves = new Table("PARTITION", "MOVE", "FROM", "TO", "SIZE", "STATE", "REASON");
        status.moves().stream()
                .limit(LISTED_MOVES)
                .forEach(move -> moves.row(
                        move.topic() + "-" + move.partition(),
                        move.kind(),
                        move.from(),
                        move.to(),
                        move.kind().equals("leader") ? "-" : Words.bytes(move.bytes()),
                        move.running() ? "running" : "planned",
                        move.reason()));
        moves.print(out);
        int more = left(status) - LISTED_MOVES;
        if (more > 0) {
            out.println("and " + Words.count(more, "more move"));
        }
        out.println();
    }

    private static String summary(BalanceStatus status) {
        String mode = "The mode is " + status.mode() + (status.executing() ? ", and the plan is being run. " : ". ");
        if (left(status) > 0) {
            return mode + Words.count(left(status), "move") + ": " + amount(status) + ".";
        }
        boolean balanced = status.paused() == null
                && status.unmet().isEmpty()
                && status.decommissions().isEmpty()
                && status.draining().isEmpty();
        return mode + (balanced ? "The cluster is balanced." : "No move is planned.");
    }

    /** The moves that are planned or running. */
    static int left(BalanceStatus status) {
        return status.plannedMoves() + status.runningMoves();
    }

    /** Such as "1.5 GiB to copy, at least 31 s". */
    private static String amount(BalanceStatus status) {
        long seconds = status.secondsRemaining();
        String time =
                seconds < 120 ? seconds + " s" : (seconds < 7_200 ? seconds / 60 + " min" : seconds / 3_600 + " h");
        return Words.bytes(status.bytesRemaining()) + " to copy" + (seconds > 1 ? ", at least " + time : "");
    }
}
