package io.ottla.actors.node;

import io.ottla.actors.controller.state.TopicPlace;
import io.ottla.actors.journal.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The logs that this node has had, in a file outside its log directories. It tells a log that is lost from one that was never
 * created (safety rule R9).
 *
 * <pre>
 * epoch 17                     the broker epoch of the process that wrote the file
 * 5L6g3nShT-eMCtK--X86sw 0     topic id and partition, one line for each log
 * 5L6g3nShT-eMCtK--X86sw 1 missing     a log that was not found, and has not been created anew
 * </pre>
 *
 * A line is appended once its log exists, without an fsync: a power failure that takes the line takes a log of a few seconds.
 * Confined to the node's actor; the file is written on a thread of its own.
 */
public final class HeldLogs implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(HeldLogs.class);
    private static final String FILE = "held-logs";
    private static final String EPOCH = "epoch ";
    private static final String MISSING = " missing";

    /** How many lines of removed logs the file may hold beyond as many as there are logs. */
    private static final int SPARE_LINES = 1_000;

    private final Optional<Path> file;
    private final ExecutorService writer = DiskOfNode.pool(
            "ottla-held-logs", 1, (thread, failure) -> log.error("cannot list the node's logs", failure));

    /** Whether each log exists; empty while nothing is known. */
    private Optional<Map<TopicPlace, Boolean>> held;

    private long brokerEpoch;
    private int lines;

    private HeldLogs(Optional<Path> file, Optional<Map<TopicPlace, Boolean>> held) {
        this.file = file;
        this.held = held;
    }

    /** For a node that keeps no file. */
    static HeldLogs unknown() {
        return new HeldLogs(Optional.empty(), Optional.empty());
    }

    /**
     * Reads the file in this folder. A missing or damaged one tells nothing.
     *
     * @param cleanShutdownEpoch of the last process, or -1. If that is not the file's, an older version has run since
     */
    public static HeldLogs read(Path folder, long cleanShutdownEpoch) {
        Path file = folder.resolve(FILE);
        try {
            return new HeldLogs(Optional.of(file), parse(Files.readString(file), cleanShutdownEpoch));
        } catch (NoSuchFileException firstStart) {
            return new HeldLogs(Optional.of(file), Optional.empty());
        } catch (IOException | IllegalArgumentException damaged) {
            log.warn("cannot read {}; every log that is missing counts as lost", file, damaged);
            return new HeldLogs(Optional.of(file), Optional.empty());
        }
    }

    private static Optional<Map<TopicPlace, Boolean>> parse(String text, long cleanShutdownEpoch) {
        // What follows the last line break is a torn line.
        List<String> lines =
                text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
        if (lines.isEmpty() || !lines.get(0).startsWith(EPOCH)) {
            throw new IllegalArgumentException("the first line names no epoch");
        }
        if (cleanShutdownEpoch >= 0 && !lines.get(0).equals(EPOCH + cleanShutdownEpoch)) {
            return Optional.empty();
        }
        Map<TopicPlace, Boolean> places = new HashMap<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] words = line.split(" ");
            if (words.length < 2) {
                throw new IllegalArgumentException("a line names no partition");
            }
            places.put(new TopicPlace(Uuid.fromString(words[0]), Integer.parseInt(words[1])), !line.endsWith(MISSING));
        }
        return Optional.of(places);
    }

    /** The logs that the node has had and should still have; empty if that is not known. */
    Optional<Set<TopicPlace>> all() {
        return held.map(logs -> Collections.unmodifiableSet(logs.keySet()));
    }

    /** Whether this log was listed as missing and has not been created anew. If it is found, it is the original. */
    boolean isMissing(TopicPlace place) {
        return held.filter(logs -> !logs.getOrDefault(place, true)).isPresent();
    }

    /** This process has applied its first metadata, and these are its logs. */
    void begin(long epoch, Collection<TopicPlace> found, Collection<TopicPlace> missing) {
        Map<TopicPlace, Boolean> logs = new HashMap<>();
        found.forEach(place -> logs.put(place, true));
        missing.forEach(place -> logs.put(place, false));
        brokerEpoch = epoch;
        held = Optional.of(logs);
        rewrite(logs);
    }

    /** This log exists. */
    void add(TopicPlace place) {
        held.filter(logs -> !Boolean.TRUE.equals(logs.put(place, true))).ifPresent(logs -> {
            if (++lines > 2 * logs.size() + SPARE_LINES) {
                rewrite(logs);
            } else {
                write(path -> Files.writeString(path, line(place, true), StandardOpenOption.APPEND));
            }
        });
    }

    /** This log is deleted. Its line may stay: it matters only while the metadata counts on the replica. */
    void remove(TopicPlace place) {
        held.ifPresent(logs -> logs.remove(place));
    }

    private void rewrite(Map<TopicPlace, Boolean> logs) {
        lines = logs.size();
        String text = logs.entrySet().stream()
                .map(one -> line(one.getKey(), one.getValue()))
                .collect(Collectors.joining("", EPOCH + brokerEpoch + "\n", ""));
        write(path -> DurableFile.replace(path, StandardCharsets.UTF_8.encode(text)));
    }

    private static String line(TopicPlace place, boolean exists) {
        return place.topicId() + " " + place.partition() + (exists ? "" : MISSING) + "\n";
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

    /** A file that lacks a line would make that log look new. */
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
