package io.ottla.storage;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.Io;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One of the files of a log directory that hold an offset for every partition: lines of topic, partition and offset. */
final class OffsetCheckpointFile {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetCheckpointFile.class);

    private final Disk disk;
    private final Path directory;
    private final String name;
    // Upper bounds of the offsets on disk. After a failed write the file may have its old or its new content.
    private final Map<TopicPartition, Long> stored = new HashMap<>();

    OffsetCheckpointFile(Disk disk, Path directory, String name) {
        this.disk = disk;
        this.directory = directory;
        this.name = name;
    }

    void write(Map<TopicPartition, Long> offsets) throws IOException {
        List<String> lines = offsets.entrySet().stream()
                .map(entry -> entry.getKey().topic() + " " + entry.getKey().partition() + " " + entry.getValue())
                .toList();
        offsets.forEach((partition, offset) -> stored.merge(partition, offset, Math::max));
        AtomicFile.replaceDurably(disk, directory, name, CheckpointText.format(lines));
        stored.clear();
        stored.putAll(offsets);
    }

    /** Whether the file may have an entry for the partition. */
    boolean mayHold(TopicPartition partition) {
        return stored.containsKey(partition);
    }

    /** Caps the partition's offset in {@code offsets} and in the file. Works on a full disk unless the file system copies on write. */
    void lower(Map<TopicPartition, Long> offsets, TopicPartition partition, long limit) throws IOException {
        offsets.computeIfPresent(partition, (unused, offset) -> Math.min(offset, limit));
        if (stored.getOrDefault(partition, 0L) <= limit) {
            return;
        }
        try {
            write(offsets);
        } catch (IOException failure) {
            if (!DiskErrors.isOutOfSpace(failure)) {
                throw failure;
            }
            lowerInPlace(partition, limit);
            stored.put(partition, limit);
        }
    }

    /** Overwrites the digits of one entry, padded with zeros, which needs no new block. */
    private void lowerInPlace(TopicPartition partition, long limit) throws IOException {
        Path file = directory.resolve(name);
        if (!disk.exists(file)) {
            return;
        }
        String key = Pattern.quote(partition.topic() + " " + partition.partition() + " ");
        Matcher entry = Pattern.compile("^" + key + "([0-9]+)$", Pattern.MULTILINE)
                .matcher(StandardCharsets.ISO_8859_1.decode(Io.readFile(disk, file)));
        if (entry.find() && Long.parseLong(entry.group(1)) > limit) {
            String digits = Long.toString(limit);
            String padded = "0".repeat(entry.end(1) - entry.start(1) - digits.length()) + digits;
            try (FileChannel channel = disk.open(file, Disk.Mode.READ_WRITE)) {
                Io.writeFully(channel, StandardCharsets.ISO_8859_1.encode(padded), entry.start(1));
                channel.force(true);
            }
        }
    }

    /** Deletes the file, also for a power failure. */
    void delete() throws IOException {
        disk.delete(directory.resolve(name));
        disk.syncDirectory(directory);
        stored.clear();
    }

    /** The offsets; none where the file is missing or damaged, which only makes recovery read more. */
    Map<TopicPartition, Long> read() throws IOException {
        Path file = directory.resolve(name);
        try {
            Optional<Map<TopicPartition, Long>> offsets =
                    CheckpointText.parse(Io.readFile(disk, file)).flatMap(OffsetCheckpointFile::parse);
            if (offsets.isEmpty()) {
                LOG.warn("{}: ignoring the damaged checkpoint; recovery will read the logs from their start", file);
            }
            offsets.ifPresent(stored::putAll);
            return offsets.orElseGet(HashMap::new);
        } catch (NoSuchFileException absent) {
            return new HashMap<>();
        }
    }

    private static Optional<Map<TopicPartition, Long>> parse(List<String[]> entries) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (String[] entry : entries) {
            try {
                offsets.put(new TopicPartition(entry[0], Integer.parseInt(entry[1])), Long.parseLong(entry[2]));
            } catch (NumberFormatException | ArrayIndexOutOfBoundsException damaged) {
                return Optional.empty();
            }
        }
        return Optional.of(offsets);
    }
}
