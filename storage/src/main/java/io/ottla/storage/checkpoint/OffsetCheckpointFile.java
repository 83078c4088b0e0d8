package io.ottla.storage.checkpoint;

import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.Io;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One of the files of a log directory that hold an offset for every partition: lines of topic, partition and offset.
 *
 * <p>A wrong digit could delete records, so the last entry is a checksum of the others. Kafka and older versions take it for a partition.
 * When they rewrite the file, the checksum loses its leading zero and is then ignored.
 */
public final class OffsetCheckpointFile {
    private static final Logger LOG = LoggerFactory.getLogger(OffsetCheckpointFile.class);

    private static final String CHECKSUM = "#crc32c";
    private static final String CHECKSUM_START = CHECKSUM + " 0 0";

    private final Disk disk;
    private final Path directory;
    private final String name;
    // Upper bounds of the offsets on disk. After a failed write the file may have its old or its new content.
    private final Map<TopicPartition, Long> stored = new HashMap<>();

    public OffsetCheckpointFile(Disk disk, Path directory, String name) {
        this.disk = disk;
        this.directory = directory;
        this.name = name;
    }

    public void write(Map<TopicPartition, Long> offsets) throws IOException {
        List<String> lines = offsets.entrySet().stream()
                .map(entry -> entry.getKey().topic() + " " + entry.getKey().partition() + " " + entry.getValue())
                .collect(Collectors.toCollection(ArrayList::new));
        lines.add(checksumOf(lines));
        offsets.forEach((partition, offset) -> stored.merge(partition, offset, Math::max));
        AtomicFile.replaceDurably(disk, directory, name, CheckpointText.format(lines));
        stored.clear();
        stored.putAll(offsets);
    }

    private static String checksumOf(List<String> lines) {
        CRC32C crc = new CRC32C();
        lines.forEach(line -> crc.update((line + "\n").getBytes(StandardCharsets.UTF_8)));
        return CHECKSUM_START + crc.getValue();
    }

    /** Whether the file may have an entry for the partition. */
    boolean mayHold(TopicPartition partition) {
        return stored.containsKey(partition);
    }

    /** Caps the partition's offset in {@code offsets} and in the file. Works on a full disk unless the file system copies on write. */
    public void lower(Map<TopicPartition, Long> offsets, TopicPartition partition, long limit) throws IOException {
        offsets.computeIfPresent(partition, (_, offset) -> Math.min(offset, limit));
        if (stored.getOrDefault(partition, 0L) <= limit) {
            return;
        }
        try {
            write(offsets);
        } catch (IOException failure) {
            DiskErrors.throwUnlessOutOfSpace(failure);
            lowerInPlace(partition, limit);
            stored.put(partition, limit);
        }
    }

    /** Overwrites the digits of one entry, padded with zeros, which needs no new block. The checksum is disabled first. */
    private void lowerInPlace(TopicPartition partition, long limit) throws IOException {
        Path file = directory.resolve(name);
        if (!disk.exists(file)) {
            return;
        }
        String key = Pattern.quote(partition.topic() + " " + partition.partition() + " ");
        String text =
                StandardCharsets.ISO_8859_1.decode(Io.readFile(disk, file)).toString();
        Matcher entry =
                Pattern.compile("^" + key + "([0-9]+)$", Pattern.MULTILINE).matcher(text);
        if (entry.find() && Long.parseLong(entry.group(1)) > limit) {
            String digits = Long.toString(limit);
            String padded = "0".repeat(entry.end(1) - entry.start(1) - digits.length()) + digits;
            try (FileChannel channel = disk.open(file, Disk.Mode.READ_WRITE)) {
                int checksum = text.indexOf(CHECKSUM_START);
                if (checksum >= 0) {
                    overwrite(channel, checksum + CHECKSUM_START.length() - 1, "1");
                }
                overwrite(channel, entry.start(1), padded);
            }
        }
    }

    private static void overwrite(FileChannel channel, int position, String text) throws IOException {
        Io.writeFully(channel, StandardCharsets.ISO_8859_1.encode(text), position);
        channel.force(true);
    }

    /** Deletes the file and fsyncs the directory. */
    void delete() throws IOException {
        disk.delete(directory.resolve(name));
        disk.syncDirectory(directory);
        stored.clear();
    }

    /** The offsets; none where the file is missing or damaged. Recovery then reads more, and a log starts at its first segment. */
    public Map<TopicPartition, Long> read() throws IOException {
        Path file = directory.resolve(name);
        try {
            Optional<Map<TopicPartition, Long>> offsets = CheckpointText.parse(Io.readFile(disk, file))
                    .filter(OffsetCheckpointFile::isIntact)
                    .flatMap(OffsetCheckpointFile::parse);
            if (offsets.isEmpty()) {
                LOG.warn(
                        "{}: ignoring the damaged checkpoint; each log counts with its first segment's offset there",
                        file);
            }
            offsets.ifPresent(stored::putAll);
            return offsets.orElseGet(HashMap::new);
        } catch (NoSuchFileException absent) {
            return new HashMap<>();
        }
    }

    /** A file without a checksum is trusted. */
    private static boolean isIntact(List<String[]> entries) {
        List<String> lines =
                entries.stream().map(entry -> String.join(" ", entry)).toList();
        int last = lines.size() - 1;
        return last < 0
                || !lines.get(last).startsWith(CHECKSUM_START)
                // An older version rewrites the checksum 0, stored as "00", in this form.
                || lines.get(last).equals(CHECKSUM_START)
                || lines.get(last).equals(checksumOf(lines.subList(0, last)));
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
        offsets.remove(new TopicPartition(CHECKSUM, 0));
        return Optional.of(offsets);
    }
}
