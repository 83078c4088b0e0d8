package io.ottla.server.cli.cluster;

import io.ottla.actors.config.Cordon;
import io.ottla.actors.controller.state.balance.DirectoryName;
import io.ottla.actors.controller.state.balance.Goal;
import io.ottla.actors.controller.state.balance.PauseReason;
import io.ottla.balance.BalanceMode;
import io.ottla.balance.BalanceStatus;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.Words;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.ReplicaInfo;

/**
 * Waits for the end of an order, and judges it by the result. An order also ends when it is cancelled or cannot be carried out.
 *
 * @param timeoutSeconds how long to wait
 */
record BalanceWait(ClusterBalance balance, ClusterOptions cluster, Console console, long timeoutSeconds) {
    /** Fails unless the run reaches what the plan {@code before} promised. */
    BalanceStatus forRun(BalanceStatus before) {
        long began = System.nanoTime();
        try (BalanceProgress progress = new BalanceProgress(console, "move")) {
            BalanceStatus status = balance.status();
            BalanceStatus promise = before;
            while (status.executing()) {
                // A plan that waits for a broker or for healing is not complete yet.
                promise = isComplete(promise) ? promise : status;
                progress.show(BalanceTables.left(status), status.bytesRemaining(), status);
                pause(began);
                status = balance.status();
            }
            requireKept(promise, status);
            progress.complete();
            return status;
        }
    }

    private static boolean isComplete(BalanceStatus status) {
        return status.paused() == null || status.paused().reason().equals(PauseReason.SETTLING.label());
    }

    private static void requireKept(BalanceStatus promise, BalanceStatus after) {
        if (after.isIn(BalanceMode.OFF)
                || (after.isIn(BalanceMode.PLAN) && (BalanceTables.left(after) > 0 || !isComplete(after)))) {
            throw new CommandFailure("the run was stopped before its end");
        }
        for (BalanceStatus.Unmet goal : after.unmet()) {
            if (isComplete(promise)
                    && promise.unmet().stream().noneMatch(known -> known.goal().equals(goal.goal()))) {
                throw new CommandFailure("the run could not reach the goal " + goal.goal() + ": " + goal.message());
            }
        }
    }

    /** Fails unless the broker itself shows the directory as empty. */
    BalanceStatus forDrain(DirectoryName directory) {
        long began = System.nanoTime();
        try (BalanceProgress progress = new BalanceProgress(console, "replica")) {
            BalanceStatus status = balance.status();
            while (isDraining(status, directory)) {
                requireProgress(status, directory);
                Collection<ReplicaInfo> left =
                        isComplete(status) ? balance.replicasIn(directory).orElse(List.of()) : List.of();
                progress.show(
                        left.size(), left.stream().mapToLong(ReplicaInfo::size).sum(), status);
                pause(began);
                status = balance.status();
            }
            int left = balance.replicasIn(directory)
                    .orElseThrow(() -> new CommandFailure("the drain has ended, but broker " + directory.broker()
                            + " does not show " + directory.path() + " any more, so replicas may be left there"))
                    .size();
            if (left > 0) {
                throw new CommandFailure(
                        "the drain was stopped, with " + Words.count(left, "replica") + " left in " + directory);
            }
            progress.complete();
            return status;
        }
    }

    private static boolean isDraining(BalanceStatus status, DirectoryName directory) {
        return names(status, directory).findAny().isPresent();
    }

    /** The status has the absolute path. */
    private static Stream<String> names(BalanceStatus status, DirectoryName directory) {
        return status.draining().stream()
                .filter(name -> DirectoryName.parse(name)
                        .filter(known ->
                                known.broker() == directory.broker() && Cordon.isSame(directory.path(), known.path()))
                        .isPresent());
    }

    private void requireProgress(BalanceStatus status, DirectoryName directory) {
        if (status.isIn(BalanceMode.OFF)) {
            throw new CommandFailure("the balancer was turned off; the drain goes on when it is turned on");
        }
        String drain = Goal.DRAIN.label();
        if (status.runningMoves() > 0
                || status.moves().stream().anyMatch(move -> move.goal().equals(drain))) {
            return;
        }
        for (BalanceStatus.Unmet goal : status.unmet()) {
            if (goal.goal().equals(drain) && names(status, directory).anyMatch(goal.message()::contains)) {
                throw new CommandFailure(goal.message() + ". The drain goes on when that changes. To use the directory"
                        + " again, run: " + cluster.command("cluster", "balance", "--uncordon", directory.toString()));
            }
        }
    }

    private void pause(long began) {
        if (Duration.ofNanos(System.nanoTime() - began).toSeconds() >= timeoutSeconds) {
            throw new CommandFailure("the balancer has not finished within " + timeoutSeconds + " s and goes on;"
                    + " follow it with: " + cluster.command("cluster", "balance"));
        }
        ClusterBalance.pause();
    }
}
