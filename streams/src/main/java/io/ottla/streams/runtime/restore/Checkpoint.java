package io.ottla.streams.runtime.restore;

import io.ottla.streams.store.StoreFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.errors.ProcessorStateException;

/**
 * The changelog offsets up to which a task's files are complete. They count only for the files and the topics that it names.
 *
 * <pre>
 * header
 * +path of a file that must exist
 * topic partition offset topic-id store
 * </pre>
 *
 * Release 0.4.0 writes neither the topic's id nor the store, and reads past them.
 */
public record Checkpoint(Path folder) {
    private static final String HEADER = "ottla-checkpoint 1";
    /**
     * The header for a task whose values have headers; the format is unchanged. Release 0.1.0 would misread those values, and does not
     * trust this line.
     */
    private static final String HEADER_OF_NEWER_STORES = "ottla-checkpoint 2";

    private static final String REQUIRES = "+";

    /** The store that a topic fills. The id of the topic is zero where it is not known. */
    record Target(String store, Uuid topicId) {
        boolean matches(Target other) {
            return store.equals(other.store) && sameTopic(other);
        }

        boolean sameTopic(Target other) {
            return topicId.equals(other.topicId)
                    || topicId.equals(Uuid.ZERO_UUID)
                    || other.topicId.equals(Uuid.ZERO_UUID);
        }
    }

    /** The targets are by topic, and the paths of the files begin at the task's folder. */
    record Content(Map<TopicPartition, Long> offsets, Map<String, Target> targets, Set<String> files) {
        static final Content EMPTY = new Content(Map.of(), Map.of(), Set.of());
    }

    private Path file() {
        return folder.resolve("checkpoint");
    }

    boolean exists() {
        return Files.exists(file());
    }

    long writtenMs() {
        return file().toFile().lastModified();
    }

    /** Empty if the checkpoint is missing or cannot be trusted. */
    Optional<Map<TopicPartition, Long>> read() {
        return content().map(Content::offsets);
    }

    /** Empty if the checkpoint is missing or cannot be trusted. */
    Optional<Content> content() {
        try {
            List<String> lines = Files.readAllLines(file());
            if (!List.of(HEADER, HEADER_OF_NEWER_STORES).contains(lines.get(0))) {
                return Optional.empty();
            }
            Content content = new Content(new HashMap<>(), new HashMap<>(), new HashSet<>());
            lines.subList(1, lines.size()).forEach(line -> parse(line, content));
            return content.files().stream().allMatch(this::has) ? Optional.of(content) : Optional.empty();
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    private static void parse(String line, Content into) {
        if (line.startsWith(REQUIRES)) {
            into.files().add(line.substring(1));
            return;
        }
        String[] words = line.split(" ", 5);
        into.offsets().put(new TopicPartition(words[0], Integer.parseInt(words[1])), Long.parseLong(words[2]));
        if (words.length > 3) {
            into.targets().put(words[0], new Target(words[4], Uuid.fromString(words[3])));
        }
    }

    private boolean has(String path) {
        return Files.exists(folder.resolve(path));
    }

    /** The file that stands for the database of a built-in store. */
    static String database(String store) {
        return "rocksdb/" + store + "/CURRENT";
    }

    /** The databases that these stores have now. */
    Set<String> databases(Set<String> stores) {
        return stores.stream().map(Checkpoint::database).filter(this::has).collect(Collectors.toSet());
    }

    /** Replaces the checkpoint with one for the databases that exist now. It names no targets. */
    public void write(Map<TopicPartition, Long> offsets, Set<String> stores) {
        write(new Content(offsets, Map.of(), databases(stores)), stores);
    }

    /** Replaces the checkpoint in one step. */
    void write(Content content, Set<String> stores) {
        List<String> lines = new ArrayList<>(List.of(anyHasHeaders(stores) ? HEADER_OF_NEWER_STORES : HEADER));
        content.files().forEach(path -> lines.add(REQUIRES + path));
        content.offsets().forEach((partition, offset) -> {
            Target target = content.targets().get(partition.topic());
            lines.add(partition.topic() + " " + partition.partition() + " " + offset
                    + (target == null ? "" : " " + target.topicId() + " " + target.store()));
        });
        try {
            Path next = Files.createDirectories(folder).resolve("checkpoint.tmp");
            Files.write(
                    next,
                    lines,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.SYNC);
            Utils.atomicMoveWithFallback(next, file());
        } catch (IOException e) {
            throw new ProcessorStateException("Cannot write " + file() + ": " + e, e);
        }
    }

    boolean anyHasHeaders(Set<String> stores) {
        return stores.stream().anyMatch(store -> StoreFolders.holdsHeaders(folder, store));
    }

    void delete() {
        try {
            if (Files.deleteIfExists(file())) {
                Utils.flushDir(folder);
            }
        } catch (IOException e) {
            throw new ProcessorStateException("Cannot delete " + file() + ": " + e, e);
        }
    }
}
