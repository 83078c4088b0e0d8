package io.ottla.server.cli.cluster;

import io.ottla.actors.controller.state.balance.DirectoryName;
import io.ottla.actors.controller.state.balance.PauseReason;
import io.ottla.admin.balance.BalanceOrders;
import io.ottla.balance.BalanceMode;
import io.ottla.balance.BalanceStatus;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.Seconds;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Words;
import java.io.PrintStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ottla cluster balance}. The controller makes the moves; this command asks for them and waits, so it can be interrupted at any time. */
@Command(
        name = "balance",
        description = "Show the plan that spreads replicas over racks, disks and brokers, or run it.")
final class ClusterBalanceCommand implements Callable<Integer> {
    private static final Duration CANCEL_WITHIN = Duration.ofSeconds(30);

    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OutputOptions output;

    @ArgGroup
    private Action action = new Action();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            converter = Seconds.class,
            defaultValue = "3600",
            description = "How long to wait for the moves (default: ${DEFAULT-VALUE}). With 0, start them and return."
                    + Seconds.HELP)
    private long timeoutSeconds = 3600;

    /** At most one of these is given. */
    private static final class Action {
        @Option(names = "--execute", description = "Run the plan now, and wait for its end.")
        boolean execute;

        @Option(names = "--cancel", description = "Take back the running moves. The mode auto becomes plan.")
        boolean cancel;

        @Option(
                names = "--drain-dir",
                paramLabel = "BROKER:PATH",
                description = "Cordon a log directory, move its replicas away, and wait until it is empty.")
        @Nullable
        String drain;

        @Option(
                names = "--uncordon",
                paramLabel = "BROKER:PATH",
                description = "Let a log directory take replicas again.")
        @Nullable
        String uncordon;

        @Option(
                names = "--unpin",
                paramLabel = "TOPIC[:PARTITION]",
                description = "Let the balancer move partitions that were placed by hand. Separate several by commas.")
        @Nullable
        String unpin;

        @Option(names = "--mode", paramLabel = "MODE", description = "Set ottla.balance.mode: auto, plan or off.")
        @Nullable
        String mode;
    }

    ClusterBalanceCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (timeoutSeconds < 0) {
            throw new UsageError("--timeout must not be negative");
        }
        Optional<BalanceMode> mode = Optional.ofNullable(action.mode).map(ClusterBalanceCommand::mode);
        try (Admin admin = cluster.admin()) {
            ClusterBalance balance = new ClusterBalance(admin);
            // Nothing is changed in a cluster that cannot show its plan.
            BalanceStatus before = balance.status();
            mode.ifPresent(balance.orders()::setMode);
            BalanceStatus status = act(balance, before);
            output.print(console.out(), status, out -> print(out, status));
        } catch (BalanceOrders.Off off) {
            throw new CommandFailure(
                    "the balancer is off; turn it on with: " + cluster.command("cluster", "balance", "--mode", "plan"),
                    off);
        } catch (InvalidTopicException | UnknownTopicOrPartitionException | TopicAuthorizationException unknown) {
            throw new CommandFailure(
                    "this cluster has no balancer: check that --bootstrap names an Ottla cluster", unknown);
        }
        return 0;
    }

    private static BalanceMode mode(String text) {
        return Stream.of(BalanceMode.values())
                .filter(mode -> mode.label().equalsIgnoreCase(text))
                .findAny()
                .orElseThrow(() -> new UsageError("--mode must be auto, plan or off"));
    }

    private BalanceStatus act(ClusterBalance balance, BalanceStatus before) {
        if (action.execute || action.drain != null) {
            return move(balance, before);
        }
        if (action.cancel) {
            return cancel(balance, before);
        }
        if (action.unpin != null) {
            balance.orders().unpin(action.unpin);
        } else if (action.uncordon != null) {
            balance.orders().uncordon(action.uncordon);
        } else if (action.mode == null) {
            return before;
        }
        return balance.status();
    }

    private BalanceStatus move(ClusterBalance balance, BalanceStatus before) {
        BalanceWait wait = new BalanceWait(balance, cluster, console, timeoutSeconds);
        String directory = action.drain;
        if (directory == null) {
            balance.orders().execute(before);
            return timeoutSeconds == 0 ? balance.status() : wait.forRun(before);
        }
        balance.orders().drain(before, directory);
        return timeoutSeconds == 0
                ? balance.status()
                : wait.forDrain(DirectoryName.parse(directory).orElseThrow());
    }

    private BalanceStatus cancel(ClusterBalance balance, BalanceStatus before) {
        balance.orders().cancel(before);
        if (before.isIn(BalanceMode.AUTO)) {
            console.err()
                    .println("the mode is plan now; to balance automatically again, run: "
                            + cluster.command("cluster", "balance", "--mode", "auto"));
        }

        for (String directory : before.draining()) {
            console.err()
                    .println(directory + " stays cordoned; to use it again, run: "
                            + cluster.command("cluster", "balance", "--uncordon", directory));
        }
        long deadline = System.nanoTime() + CANCEL_WITHIN.toNanos();
        BalanceStatus status = balance.status();
        while (status.runningMoves() > 0) {
            if (System.nanoTime() - deadline > 0) {
                throw new CommandFailure("no move begins any more, but " + Words.count(status.runningMoves(), "move")
                        + " cannot be taken back while replicas are out of sync; those end when the replicas catch up");
            }
            ClusterBalance.pause();
            status = balance.status();
        }
        return status;
    }

    private void print(PrintStream out, BalanceStatus status) {
        BalanceTables.print(out, status);
        boolean waits = status.paused() == null
                ? status.isIn(BalanceMode.PLAN)
                : status.paused().reason().equals(PauseReason.SETTLING.label());
        if (waits && status.plannedMoves() > 0 && !status.executing()) {
            out.println("To run the plan now: " + cluster.command("cluster", "balance", "--execute"));
        }
    }
}
