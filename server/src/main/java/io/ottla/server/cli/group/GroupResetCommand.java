package io.ottla.server.cli.group;

import io.ottla.admin.Times;
import io.ottla.admin.group.GroupPositions;
import io.ottla.admin.group.GroupReset;
import io.ottla.admin.group.ResetTarget;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import io.ottla.server.cli.topic.TopicSelection;
import io.ottla.server.cli.topic.Topics;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Clock;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla group reset GROUP}: shows what it would change, and changes it with {@code --execute}. */
@Command(name = "reset", description = "Reset a group's committed offsets. This is a dry run without --execute.")
final class GroupResetCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OutputOptions output;

    @Parameters(paramLabel = "GROUP", description = "The group. It must have no members.")
    private String group;

    @Option(
            names = "--topic",
            paramLabel = "T[:p]",
            description = "A topic, or some of its partitions, as T:0,2. May be repeated.")
    private List<String> topics = List.of();

    @Option(
            names = "--all-topics",
            description = "All topics in which the group has offsets, except a streams group's internal ones.")
    private boolean allTopics;

    @Option(names = "--share", description = "If the group does not exist, create a share group.")
    private boolean shared;

    @ArgGroup(multiplicity = "1")
    private ResetTargetOptions targets;

    @Option(names = "--execute", description = "Change the offsets.")
    private boolean execute;

    @Option(
            names = "--undo-file",
            paramLabel = "FILE",
            description =
                    "Save the previous offsets here for 'group undo' (default: a new file in the working folder).")
    private @Nullable Path undoFile;

    GroupResetCommand(Console console) {
        this.console = console;
    }

    /** What one partition's offset was and will be. */
    record Move(String topic, int partition, @Nullable Long committedOffset, long newOffset) {
        static Move of(GroupReset.Change change) {
            return new Move(change.partition().topic(), change.partition().partition(), change.from(), change.to());
        }

        TopicPartition topicPartition() {
            return new TopicPartition(topic, partition);
        }
    }

    @Override
    public Integer call() {
        if (allTopics != topics.isEmpty()) {
            throw new UsageError("give either --topic or --all-topics");
        }
        ResetTarget target = targets.target(new Times(Clock.systemUTC(), console.err()::println));
        List<TopicSelection> selections = topics.stream()
                .map(topic -> TopicSelection.parse("--topic", topic))
                .toList();
        try (Admin admin = cluster.admin()) {
            GroupReset reset = new GroupReset(admin, group, shared);
            reset.group().ifPresent(found -> Groups.requireIdle(found, shared));
            GroupPositions positions = reset.positions();
            GroupReset.Plan plan =
                    reset.plan(partitions(admin, allTopics ? whole(reset.topics()) : selections), target, allTopics);
            List<Move> moves = plan.changes().stream().map(Move::of).toList();
            if (target instanceof ResetTarget.ToTime time) {
                console.err().println(Times.understood(time.instant()));
            }
            plan.warnings().forEach(console.err()::println);
            cluster.name().announce(console);
            if (execute) {
                if (plan.denial().isPresent()) {
                    throw Groups.denied();
                }
                Map<TopicPartition, @Nullable Long> next = new LinkedHashMap<>();
                moves.forEach(move -> next.put(move.topicPartition(), move.newOffset()));
                UndoFile.before(admin, positions, next)
                        .save(undoFile == null ? UndoFile.named(group) : undoFile, cluster, console);
                positions.change(admin, offsets(moves), Set.of());
            }
            output.print(console.out(), moves, out -> print(out, moves, positions.shared()));
        }
        return 0;
    }

    private List<TopicSelection> whole(List<String> names) {
        if (names.isEmpty()) {
            throw new CommandFailure(
                    "group '" + group + "' has no offsets; check its name, or name a topic with --topic");
        }
        return names.stream().map(topic -> new TopicSelection(topic, List.of())).toList();
    }

    private List<TopicPartition> partitions(Admin admin, List<TopicSelection> selections) {
        Set<String> names = selections.stream().map(TopicSelection::topic).collect(Collectors.toSet());
        return TopicSelection.resolve(selections, Topics.describe(cluster, admin, names));
    }

    static Map<TopicPartition, OffsetAndMetadata> offsets(List<Move> moves) {
        return moves.stream()
                .collect(Collectors.toMap(Move::topicPartition, move -> new OffsetAndMetadata(move.newOffset())));
    }

    private void print(PrintStream out, List<Move> moves, boolean ofShareGroup) {
        Table table = new Table("TOPIC", "PARTITION", ofShareGroup ? "START" : "COMMITTED", "NEW");
        moves.forEach(move ->
                table.row(move.topic(), move.partition(), Words.orDash(move.committedOffset()), move.newOffset()));
        table.print(out);
        if (!execute) {
            console.err().println("Nothing was changed; add --execute to apply these offsets.");
        }
    }
}
