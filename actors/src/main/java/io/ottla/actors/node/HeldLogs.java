package io.ottla.actors.node;

import io.ottla.actors.journal.DurableFile;
import io.ottla.actors.journal.QuorumFolder;
import io.ottla.actors.node.forced.UnforcedTopicsFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists the logs that this node has had, in a file outside its log directories. The list distinguishes a lost log from one that was never
 * created (safety rule R9).
 *
 * <pre>
 * epoch 17                                  the broker epoch of the process that wrote the file
 * 5L6g3nShT-eMCtK--X86sw orders 0 WHOLE     topic id, topic, partition and state; a later line overrules an earlier one
 * </pre>
 *
 * A line is appended once its log exists, without an fsync: a power failure can only lose the line of a log that is a few seconds old.
 * Confined to the node's actor; the file is written on a thread of its own.
 */
public final class HeldLogs implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(HeldLogs.class);
    private static final String FILE = "held-logs";
    private static final String EPOCH = "epoch ";
    /** Written instead of a state when a log is deleted. */
    private static final String REMOVED = "REMOVED";

    private static final int WORDS = 4;

    /** How many lines of removed logs the file may hold beyond as many as there are logs. */
    private static final int SPARE_LINES = 1_000;

    private final Optional<Path> file;
    private final ExecutorService writer = DiskOfNode.pool(
            "ottla-held-logs", 1, (thread, failure) -> log.error("cannot list the node's logs", failure));

    private final UnforcedTopicsFile unforced;

    /** Empty while nothing is known. */
    private Optional<Map<TopicIdPartition, State>> held = Optional.empty();

    private long brokerEpoch;
    private int lines;

    /** What the node knows of a log. The names are stored. */
    enum State {
        /** The log exists. */
        WHOLE,
        /** The log was not found, and has not been created anew. If it is found later, it is the original. */
        MISSING,
        /** The log exists but lacks records that were fsynced, and the controller does not know that yet. */
        SHORTENED
    }

    private HeldLogs(Optional<Path> file) {
        this.file = file;
        this.unforced = new UnforcedTopicsFile(file.map(Path::getParent), writer);
    }

    /** The list of topics that are not forced, which shares this list's folder and thread. */
    UnforcedTopicsFile unforced() {
        return unforced;
    }

    /** For a node that keeps no file. */
    static HeldLogs unknown() {
        return new HeldLogs(Optional.empty());
    }

    /**
     * Reads the file in this folder. If the file is missing or damaged, the list is unknown.
     *
     * @param cleanShutdownEpoch the broker epoch of the last clean shutdown, or -1. If it is not the file's epoch, the list is ignored: an
     *     older version, which does not write the file, may have run since
     */
    public static HeldLogs read(Path folder, long cleanShutdownEpoch) {
        Path file = folder.resolve(FILE);
        HeldLogs logs = new HeldLogs(Optional.of(file));
        try {
            if (Files.exists(file)) {
                logs.parse(Files.readString(file), cleanShutdownEpoch);
            }
        } catch (IOException | IllegalArgumentException damaged) {
            log.warn("cannot read {}; every log that is missing counts as lost", file, damaged);
        }
        return logs;
    }

    /** Whether the journal beside this list was set aside since this time. */
    boolean journalWasOutdatedSince(Instant time) {
        return file.map(Path::getParent)
                .filter(folder -> QuorumFolder.wasOutdatedSince(folder, time))
                .isPresent();
    }

    private void parse(String text, long cleanShutdownEpoch) {
        // What follows the last line break is a torn line. A power failure also leaves zeros in place of unwritten
        // blocks.
        List<String> all = text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .filter(line -> cleanShutdownEpoch >= 0 || line.indexOf(0) < 0)
                .toList();
        if (all.isEmpty() || !all.get(0).startsWith(EPOCH)) {
            throw new IllegalArgumentException("the first line names no epoch");
        }
        brokerEpoch = Long.parseLong(all.get(0).substring(EPOCH.length()));
        Map<TopicIdPartition, State> logs = new HashMap<>();
        for (String line : all.subList(1, all.size())) {
            String[] words = line.split(" ");
            if (words.length != WORDS) {
                throw new IllegalArgumentException("a line has " + words.length + " words");
            }
            TopicIdPartition id = new TopicIdPartition(Uuid.fromString(words[0]), Integer.parseInt(words[2]), words[1]);
            logs.compute(id, (same, before) -> words[3].equals(REMOVED) ? null : State.valueOf(words[3]));
        }
        if (cleanShutdownEpoch >= 0 && cleanShutdownEpoch < brokerEpoch) {
            log.warn("the log directories are older than this node's last run, and may lack records; check log.dirs");
        }
        held = Optional.of(logs).filter(_ -> cleanShutdownEpoch < 0 || cleanShutdownEpoch == brokerEpoch);
    }

    /** The logs that the node has had and should still have; empty if that is not known. */
    Optional<Map<TopicIdPartition, State>> all() {
        return held.map(Collections::unmodifiableMap);
    }

    /** The broker epoch of the last process that has run on these folders, if {@link #all} knows anything. */
    long brokerEpoch() {
        return brokerEpoch;
    }

    /** Removes logs that a power failure destroyed before their first fsync, so that they count as never created. */
    void neverFlushed(Set<TopicPartition> partitions) {
        held.filter(logs -> logs.keySet().removeIf(id -> partitions.contains(id.topicPartition())))
                .ifPresent(this::rewrite);
    }

    /** Replaces the list once this process has applied its first metadata. */
    void begin(long epoch, Collection<TopicIdPartition> found, Collection<TopicIdPartition> missing) {
        Map<TopicIdPartition, State> logs = new HashMap<>();
        found.forEach(id -> logs.put(id, State.WHOLE));
        missing.forEach(id -> logs.put(id, State.MISSING));
        brokerEpoch = epoch;
        held = Optional.of(logs);
        rewrite(logs);
    }

    /** Records a log's new state. */
    void put(TopicIdPartition id, State state) {
        held.filter(logs -> logs.put(id, state) != state).ifPresent(logs -> append(logs, line(id, state.name())));
    }

    /** Records that a log is deleted. */
    void remove(TopicIdPartition id) {
        held.filter(logs -> logs.remove(id) != null).ifPresent(logs -> append(logs, line(id, REMOVED)));
    }

    private void append(Map<TopicIdPartition, State> logs, String line) {
        if (++lines > 2 * logs.size() + SPARE_LINES) {
            rewrite(logs);
        } else {
            write(path -> Files.writeString(path, line, StandardOpenOption.APPEND));
        }
    }

    private void rewrite(Map<TopicIdPartition, State> logs) {
        lines = logs.size();
        String text = logs.entrySet().stream()
                .map(one -> line(one.getKey(), one.getValue().name()))
                .collect(Collectors.joining("", EPOCH + brokerEpoch + "\n", ""));
        write(path -> DurableFile.replace(path, StandardCharsets.UTF_8.encode(text)));
    }

    private static String line(TopicIdPartition id, String state) {
        return id.topicId() + " " + id.topic() + " " + id.partition() + " " + state + "\n";
    }

    private interface Write {
        void to(Path file) throws IOException;
    }

    private void write(Write write) {
        file.ifPresent(path -> writer.execute(() -> {
            try {
                write.to(path);
            } catch (IOException failure) {
                giveUp(path, failure);
            }
        }));
    }

    /** Deletes the file after a failed write. With a line missing, a lost log would pass for one that was never created. */
    private static void giveUp(Path file, IOException failure) {
        try {
            if (Files.deleteIfExists(file)) {
                log.warn("cannot write {}; at the next start every log that is missing counts as lost", file, failure);
            }
        } catch (IOException alsoFailed) {
            log.error("cannot write or delete {}: delete it before the next start", file, alsoFailed);
        }
    }

    /** Waits for the last write. */
    @Override
    public void close() {
        if (!DiskOfNode.finish(writer)) {
            throw new IllegalStateException("the list of the node's logs is still being written");
        }
    }
}
