package io.ottla.server.cli.group;

import io.ottla.admin.Times;
import io.ottla.admin.group.ApplicationReset;
import io.ottla.admin.group.DescribedGroup;
import io.ottla.admin.group.GroupReset;
import io.ottla.admin.group.ResetTarget;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.group.GroupResetCommand.Move;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.Confirmation;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import java.io.PrintStream;
import java.time.Clock;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla streams reset ID}: shows what it would change, and changes it with {@code --execute}. */
@Command(
        name = "reset",
        description =
                "Delete an application's internal topics, and have it read its inputs again. This is a dry run without --execute.")
public final class ApplicationResetCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OutputOptions output;

    @Mixin
    private Confirmation confirmation;

    @Parameters(paramLabel = "ID", description = "Its application.id. All instances must have stopped.")
    private String id;

    @ArgGroup
    private @Nullable ResetTargetOptions targets;

    @Option(
            names = "--intermediate",
            paramLabel = "TOPIC",
            description = "An input that the application writes itself. Its records are skipped. May be repeated.")
    private Set<String> intermediate = Set.of();

    @Option(
            names = "--keep",
            paramLabel = "TOPIC",
            description = "A topic that is not internal although its name says so. May be repeated.")
    private Set<String> kept = Set.of();

    @Option(
            names = "--delete",
            paramLabel = "TOPIC",
            description = "An internal topic whose name also fits another application. May be repeated.")
    private Set<String> deleted = Set.of();

    @Option(names = "--execute", description = "Change the offsets and delete the topics.")
    private boolean execute;

    /** Prints to this console. */
    public ApplicationResetCommand(Console console) {
        this.console = console;
    }

    /** What a reset does. */
    record Outcome(List<Move> offsets, List<String> deletedTopics) {}

    @Override
    public Integer call() {
        ResetTarget target =
                targets == null ? new ResetTarget.Earliest() : targets.target(new Times(Clock.systemUTC()));
        try (Admin admin = cluster.admin()) {
            GroupReset group = new GroupReset(admin, id, false);
            group.group().ifPresent(this::requireStopped);
            ApplicationReset.Plan plan = new ApplicationReset(admin, id, group)
                    .plan(target, new ApplicationReset.Choices(intermediate, kept, deleted));
            if (group.group().isEmpty() && plan.deletedTopics().isEmpty()) {
                throw Groups.unknown(cluster, id);
            }
            Outcome outcome = new Outcome(plan.offsets().stream().map(Move::of).toList(), plan.deletedTopics());
            output.print(console.out(), outcome, out -> print(out, outcome));
            if (target instanceof ResetTarget.ToTime time) {
                console.err().println(Times.understood(time.instant()));
            }
            plan.warnings().forEach(console.err()::println);
            plan.obstacles().forEach(console.err()::println);
            if (!execute) {
                cluster.name().announce(console);
                console.err().println("Nothing was changed; add --execute to reset the application.");
            } else if (plan.obstacles().isEmpty()) {
                apply(admin, group, outcome);
            } else {
                throw new CommandFailure("the application cannot be reset yet; nothing was changed");
            }
        }
        return 0;
    }

    private void requireStopped(DescribedGroup group) {
        if (group.isShared()) {
            throw new CommandFailure("'" + id + "' is a share group, not a Streams application");
        }
        if (group.isActive()) {
            throw new CommandFailure("application '" + id + "' has "
                    + Words.count(group.members().size(), "member")
                    + "; stop all its instances first, and wait until their sessions have ended");
        }
    }

    /** The offsets go first, because the brokers refuse them if an instance has started meanwhile. */
    private void apply(Admin admin, GroupReset group, Outcome outcome) {
        confirmation.require(
                console, cluster.name(), "The state of " + Words.oneLine(id) + " will be lost for good.", id);
        if (group.group().isPresent()) {
            group.positions().change(admin, GroupResetCommand.offsets(outcome.offsets()), Set.of());
        }
        try {
            Await.result(admin.deleteTopics(outcome.deletedTopics()).all());
        } catch (KafkaException e) {
            throw new CommandFailure(
                    "the offsets are reset, but not all topics are deleted (" + FailureMessages.of(e)
                            + "); repeat the command before the application starts",
                    e);
        }
        console.err().println("The application is reset.");
    }

    private static void print(PrintStream out, Outcome outcome) {
        Table table = new Table("INPUT", "PARTITION", "COMMITTED", "NEW");
        outcome.offsets()
                .forEach(move -> table.row(
                        move.topic(), move.partition(), Words.orDash(move.committedOffset()), move.newOffset()));
        table.print(out);
        out.println();
        Table topics = new Table("DELETED TOPIC");
        outcome.deletedTopics().forEach(topics::row);
        topics.print(out);
    }
}
