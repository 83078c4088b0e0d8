package io.ottla.streams.runtime.restore;

import io.ottla.streams.store.StoreFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.errors.ProcessorStateException;

/** The changelog offsets up to which a task's files are complete. It also names the databases, to notice a deleted one. */
public record Checkpoint(Path folder) {
    private static final String HEADER = "ottla-checkpoint 1";
    /** The same format for a task whose values have headers. Release 0.1.0 would misread them, and does not trust this line. */
    private static final String HEADER_OF_NEWER_STORES = "ottla-checkpoint 2";

    private static final String REQUIRES = "+";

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
        try {
            List<String> lines = Files.readAllLines(file());
            if (!List.of(HEADER, HEADER_OF_NEWER_STORES).contains(lines.get(0))) {
                return Optional.empty();
            }
            Map<TopicPartition, Long> offsets = new HashMap<>();
            for (String line : lines.subList(1, lines.size())) {
                if (!line.startsWith(REQUIRES)) {
                    String[] words = line.split(" ");
                    offsets.put(new TopicPartition(words[0], Integer.parseInt(words[1])), Long.parseLong(words[2]));
                } else if (!Files.exists(folder.resolve(line.substring(1)))) {
                    return Optional.empty();
                }
            }
            return Optional.of(offsets);
        } catch (IOException | IllegalArgumentException | IndexOutOfBoundsException e) {
            return Optional.empty();
        }
    }

    /** Replaces the checkpoint in one step. */
    public void write(Map<TopicPartition, Long> offsets, Set<String> stores) {
        List<String> lines = new ArrayList<>(List.of(anyHasHeaders(stores) ? HEADER_OF_NEWER_STORES : HEADER));
        stores.stream()
                .map(store -> "rocksdb/" + store + "/CURRENT")
                .filter(path -> Files.exists(folder.resolve(path)))
                .forEach(path -> lines.add(REQUIRES + path));
        offsets.forEach(
                (partition, offset) -> lines.add(partition.topic() + " " + partition.partition() + " " + offset));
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
