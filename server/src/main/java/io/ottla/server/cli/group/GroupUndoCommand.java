package io.ottla.server.cli.group;

import io.ottla.admin.group.GroupPositions;
import io.ottla.admin.group.GroupReset;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import io.ottla.server.cli.topic.Topics;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla group undo FILE}: restores the offsets that {@code group reset} changed. */
@Command(
        name = "undo",
        description = "Restore the offsets that 'group reset' saved. This is a dry run without --execute.")
final class GroupUndoCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OutputOptions output;

    @Parameters(paramLabel = "FILE", description = "The file that 'group reset --execute' has written.")
    private Path file;

    @Option(names = "--execute", description = "Change the offsets.")
    private boolean execute;

    @Option(
            names = "--undo-file",
            paramLabel = "FILE",
            description =
                    "If the group has moved since the reset, save its offsets here (default: a new file beside FILE).")
    private @Nullable Path undoFile;

    GroupUndoCommand(Console console) {
        this.console = console;
    }

    /** What one partition's offset is and will be; absent where nothing is or will be committed. */
    record Move(
            String topic,
            int partition,
            @Nullable Long committedOffset,
            @Nullable Long newOffset) {}

    @Override
    public Integer call() {
        UndoFile undo = UndoFile.read(file);
        try (Admin admin = cluster.admin()) {
            requireCluster(admin, undo);
            GroupPositions positions = Groups.ofIdle(admin, undo.group(), Boolean.TRUE.equals(undo.shareGroup()));
            Map<TopicPartition, @Nullable Long> next = new LinkedHashMap<>();
            undo.offsets().forEach(was -> next.put(was.topicPartition(), was.committedOffset()));
            List<String> recreated = undo.recreated(Topics.describe(cluster, admin, UndoFile.topics(next.keySet())));
            if (!recreated.isEmpty()) {
                throw new CommandFailure("the saved offsets are of other records, because these topics were created"
                        + " again since the reset: " + Words.commas(recreated) + "; remove their offsets from " + file);
            }
            boolean moved = warnOfMoves(undo, positions);
            Optional<String> denial = GroupReset.denial(admin, next.keySet());
            denial.ifPresent(console.err()::println);
            cluster.name().announce(console);
            if (execute) {
                if (denial.isPresent()) {
                    throw Groups.denied();
                }
                if (moved || undoFile != null) {
                    Path beside = file.resolveSibling(UndoFile.named(undo.group() + "-moved"));
                    UndoFile.before(admin, positions, next)
                            .save(undoFile == null ? beside : undoFile, cluster, console);
                }
                putBack(admin, undo, positions);
            }
            List<Move> moves = undo.offsets().stream()
                    .map(was -> new Move(
                            was.topic(),
                            was.partition(),
                            positions.offset(was.topicPartition()),
                            was.committedOffset()))
                    .toList();
            output.print(console.out(), moves, out -> print(out, moves, positions.shared()));
        }
        return 0;
    }

    private void requireCluster(Admin admin, UndoFile undo) {
        String id = Await.result(admin.describeCluster().clusterId());
        if (undo.clusterId() == null) {
            console.err().println("The file names no cluster. Check that its offsets are this cluster's.");
        } else if (!undo.clusterId().equals(id)) {
            throw new CommandFailure(file + " has offsets of the cluster " + undo.clusterId() + ", but the cluster at "
                    + cluster.name().address() + " is " + id
                    + "; choose the other one, or remove clusterId from the file");
        }
    }

    /** Returns whether the group has an offset that the file knows neither from before nor from after its reset. */
    private boolean warnOfMoves(UndoFile undo, GroupPositions positions) {
        List<TopicPartition> moved = undo.offsets().stream()
                .filter(was -> !Arrays.asList(was.committedOffset(), was.newOffset())
                        .contains(positions.offset(was.topicPartition())))
                .map(UndoFile.Was::topicPartition)
                .toList();
        if (undo.clusterId() == null || moved.isEmpty()) {
            return false;
        }
        console.err()
                .println("Since the reset, the group has moved in " + Words.commas(moved)
                        + ". The undo takes that back too.");
        return true;
    }

    private static void putBack(Admin admin, UndoFile undo, GroupPositions positions) {
        Map<TopicPartition, OffsetAndMetadata> had = new HashMap<>();
        Set<TopicPartition> hadNone = new HashSet<>();
        for (UndoFile.Was was : undo.offsets()) {
            was.committed()
                    .ifPresentOrElse(
                            committed -> had.put(was.topicPartition(), committed),
                            () -> hadNone.add(was.topicPartition()));
        }
        positions.change(admin, had, hadNone);
    }

    private void print(PrintStream out, List<Move> moves, boolean ofShareGroup) {
        Table table = new Table("TOPIC", "PARTITION", ofShareGroup ? "START" : "COMMITTED", "NEW");
        moves.forEach(move -> table.row(
                move.topic(), move.partition(), Words.orDash(move.committedOffset()), Words.orDash(move.newOffset())));
        table.print(out);
        if (!execute) {
            console.err().println("Nothing was changed; add --execute to apply these offsets.");
        }
    }
}
