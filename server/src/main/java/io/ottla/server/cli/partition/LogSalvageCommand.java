package io.ottla.server.cli.partition;

import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.output.Console;
import io.ottla.server.folders.FolderOwner;
import io.ottla.storage.directory.StoppedLog;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.LogDirLockedException;
import io.ottla.storage.repair.LogSalvage;
import io.ottla.storage.repair.LostMarker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.common.internals.Topic;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla log salvage FOLDER}. */
@Command(
        name = "salvage",
        description = "Give up the damaged records of a log that no replica can repair. The node must be stopped.")
public final class LogSalvageCommand implements Callable<Integer> {
    private final Console console;

    @Parameters(paramLabel = "FOLDER", description = "The partition's folder, such as DIR/data/orders-0.")
    private Path folder;

    @Option(
            names = "--outcome",
            paramLabel = "OFFSET=OUTCOME",
            description = "For a transaction that the plan calls unknown, by its first offset: commit, abort,"
                    + " or open if its marker was not in the hole.")
    private Map<Long, LostMarker.Outcome> outcomes = new HashMap<>();

    @Option(names = "--execute", description = "Change the log. Without it the command only shows the plan.")
    private boolean execute;

    public LogSalvageCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() throws IOException {
        Path partition = folder.toAbsolutePath().normalize();
        Instant began = Instant.now();
        try (StoppedLog log = new StoppedLog(Disk.real(), partition)) {
            try {
                salvage(log);
            } finally {
                // The plan replays the write-ahead log of all partitions, and a stray log lies beside them.
                FolderOwner.restore(partition.resolve("..").normalize(), 2, began);
            }
            return 0;
        } catch (LogDirLockedException running) {
            throw new CommandFailure("a node is using " + folder + "; stop it first", running);
        } catch (IllegalArgumentException refused) {
            throw new CommandFailure(FailureMessages.of(refused), refused);
        }
    }

    private void salvage(StoppedLog log) throws IOException {
        LogSalvage salvage = log.planSalvage(outcomes);
        if (salvage.losses().isEmpty()) {
            console.out().println("The log has no hole.");
        } else {
            show(salvage);
            finish(salvage);
        }
    }

    private void show(LogSalvage salvage) {
        for (LogSalvage.Loss loss : salvage.losses()) {
            console.out().println("The offsets " + loss.from() + " to " + (loss.to() - 1) + " are lost.");
            for (LostMarker marker : loss.markers()) {
                console.out()
                        .println("  The transaction of producer " + marker.producerId() + " that begins at offset "
                                + marker.firstOffset() + " " + describe(marker.outcome())
                                + (marker.stated() ? ", as you have stated." : "."));
            }
        }
        console.out().println("A transaction that had records at these offsets loses them, and keeps its others.");
        console.out()
                .println("If the topic is compacted, a lost tombstone brings its key back,"
                        + " and a lost value brings back an older one.");
        String name = String.valueOf(folder.toAbsolutePath().normalize().getFileName());
        if (name.startsWith(Topic.TRANSACTION_STATE_TOPIC_NAME + "-")) {
            console.out()
                    .println(
                            "The coordinator may forget an open transaction. Run 'ottla transaction hanging --all' afterwards.");
        } else if (name.startsWith(Topic.GROUP_METADATA_TOPIC_NAME + "-")) {
            console.out()
                    .println("Groups may go back to older offsets. Check them with 'ottla group describe' afterwards.");
        }
    }

    private static String describe(LostMarker.Outcome outcome) {
        return switch (outcome) {
            case COMMIT -> "was committed, and gets a new marker";
            case ABORT -> "was aborted, and gets a new marker";
            case OPEN -> "goes on behind them";
            case UNKNOWN -> "has an unknown outcome";
        };
    }

    private void finish(LogSalvage salvage) throws IOException {
        if (!salvage.undecided().isEmpty()) {
            throw new CommandFailure("no file tells the outcome of the transactions that begin at the offsets "
                    + salvage.undecided() + "; state each, as in --outcome "
                    + salvage.undecided().get(0) + "=commit, =abort or =open");
        }
        if (!execute) {
            console.out().println("Nothing was changed. To give these offsets up, add --execute.");
            return;
        }
        salvage.execute(Instant.now().toEpochMilli())
                .ifPresent(stray -> console.out().println("The damaged bytes are kept in " + stray + "."));
        console.out().println("The offsets are given up. Start the node.");
    }
}
