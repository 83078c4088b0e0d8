package io.ottla.server.cli.group;

import io.ottla.admin.group.GroupPositions;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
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
            GroupPositions positions = Groups.ofIdle(admin, undo.group(), Boolean.TRUE.equals(undo.shareGroup()));
            if (execute) {
                cluster.name().announce(console);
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
