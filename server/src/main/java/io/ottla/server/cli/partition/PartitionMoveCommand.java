package io.ottla.server.cli.partition;

import io.ottla.admin.Units;
import io.ottla.admin.balance.MovePlanner;
import io.ottla.admin.balance.Moves;
import io.ottla.server.cli.cluster.BalanceProgress;
import io.ottla.server.cli.cluster.ClusterBalance;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.Seconds;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import io.ottla.server.cli.topic.Topics;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla partition move TOPIC}. The controller makes the moves, so the command can be interrupted at any time. */
@Command(name = "move", description = "Move a topic's replicas or change their number. A dry run without --execute.")
final class PartitionMoveCommand implements Callable<Integer> {
    /** The node that answers may lag behind the controller, so one look does not prove that a move was stopped. */
    private static final int LOOKS_UNTIL_STOPPED = 5;

    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OutputOptions output;

    @Parameters(paramLabel = "TOPIC", description = "The topic.")
    private String topic;

    @Mixin
    private PartitionCommand.Numbers numbers;

    @Option(
            names = "--replication-factor",
            paramLabel = "N",
            description = "The new number of replicas. New ones spread over racks and nodes.")
    private @Nullable Integer factor;

    @Option(names = "--nodes", paramLabel = "ID", split = ",", description = "Keep the replicas on these nodes only.")
    private List<Integer> nodes = List.of();

    @Option(
            names = "--replicas",
            paramLabel = "ID",
            split = ",",
            description = "The exact replicas, with the preferred leader first.")
    private List<Integer> replicas = List.of();

    @Option(
            names = "--throttle",
            paramLabel = "RATE",
            description = "Bytes a second for each broker, such as 50MiB. It ends with the moves.")
    private @Nullable String throttle;

    @Option(names = "--execute", description = "Start the moves, and wait for their end.")
    private boolean execute;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            converter = Seconds.class,
            defaultValue = "3600",
            description =
                    "How long to wait (default: ${DEFAULT-VALUE}). With 0, start the moves and return." + Seconds.HELP)
    private long timeoutSeconds = 3600;

    PartitionMoveCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (timeoutSeconds < 0) {
            throw new UsageError("--timeout must not be negative");
        }
        MovePlanner.Wish wish = new MovePlanner.Wish(topic, numbers.list, factor, nodes, replicas);
        Long rate = throttle == null ? null : Long.valueOf(Units.bytes("--throttle", throttle));
        String outcome =
                Topics.with(cluster, topic, admin -> move(new Moves(admin), new MovePlanner(admin).plan(wish), rate));
        console.err().println(outcome);
        return 0;
    }

    /** Returns the last line for the user. */
    private String move(Moves moves, MovePlanner.Plan planned, @Nullable Long rate) {
        List<Moves.Move> plan = planned.moves();
        Table table = new Table("PARTITION", "FROM", "TO", "TO COPY");
        plan.forEach(move -> table.row(
                move.partition(), Words.commas(move.from()), Words.commas(move.to()), Words.bytes(move.bytes())));
        output.print(console.out(), plan, table::print);
        planned.warnings().forEach(console.err()::println);
        if (plan.isEmpty()) {
            if (execute) {
                moves.start(planned, rate);
            }
            return "the replicas are there already";
        }
        if (!execute) {
            return "this was a dry run; add --execute to move " + Words.count(plan.size(), "partition");
        }
        cluster.name().announce(console);
        moves.start(planned, rate);
        if (timeoutSeconds == 0) {
            return "started " + Words.count(plan.size(), "move") + follow();
        }
        awaitEnd(moves, plan);
        return "moved " + Words.count(plan.size(), "partition");
    }

    private void awaitEnd(Moves moves, List<Moves.Move> plan) {
        long began = System.nanoTime();
        Set<Integer> own = plan.stream().map(Moves.Move::partition).collect(Collectors.toSet());
        try (BalanceProgress progress = new BalanceProgress(console, "move")) {
            for (int idleLooks = 0; ; ClusterBalance.pause()) {
                List<Moves.Running> left = moves.status().moves().stream()
                        .filter(move -> move.topic().equals(topic) && own.contains(move.partition()))
                        .toList();
                progress.show(
                        left.size(),
                        left.stream().mapToLong(Moves.Running::bytes).sum());
                idleLooks = left.isEmpty() ? idleLooks + 1 : 0;
                if (left.isEmpty() && isReached(moves.unreached(plan), idleLooks)) {
                    progress.complete();
                    return;
                }
                if (Duration.ofNanos(System.nanoTime() - began).toSeconds() >= timeoutSeconds) {
                    throw new CommandFailure(
                            "the moves have not finished within " + timeoutSeconds + " s and go on" + follow());
                }
            }
        }
    }

    private static boolean isReached(List<Moves.Move> unreached, int idleLooks) {
        if (!unreached.isEmpty() && idleLooks >= LOOKS_UNTIL_STOPPED) {
            throw new CommandFailure("the move of " + unreached.get(0).name() + " was cancelled or replaced");
        }
        return unreached.isEmpty();
    }

    private String follow() {
        return "; follow with: " + cluster.command("partition", "moves");
    }
}
