package io.ottla.storage.segment;

import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/**
 * Names of the folders in a log directory, as Kafka's.
 *
 * <pre>
 * topic-7                    a partition
 * Topic+-7                   a partition whose plain name was taken, on a volume that ignores case
 * topic-7.0123abcd-delete    a deleted partition whose files await deletion
 * topic-7.0123abcd-stray     a log of an unknown topic, or a duplicate; never deleted
 * topic-7.20261231T235959Z.01ab-stray   a log that no replica has claimed since then; deleted after a while
 * topic-7.20261231T235959Z.cut_01ab-stray   committed records that a replica truncated then; deleted after a while
 * topic-7.0123abcd-future    a copy on its way here from another log directory
 * </pre>
 */
public final class PartitionFolder {
    /** The steps by which an operator reads the records of a kept folder. */
    public static final String HOW_TO_READ_STRAY = "To read its records: create a topic with one replica"
            + " on this node and retention.ms=-1, stop the node, delete all files but partition.metadata in"
            + " the new partition folder, move the kept *.log files there, run ottla log salvage on that folder,"
            + " and start the node";

    private static final String DELETED = "-delete";
    private static final Pattern DELETED_NAME = Pattern.compile(".+-\\d+\\.[A-Za-z0-9]+" + DELETED);
    private static final String STRAY = "-stray";
    private static final String CUT = "cut_";
    private static final String FUTURE = "-future";
    private static final DateTimeFormatter SINCE =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** No topic's name has this character. */
    private static final String APART = "+";

    private static final int MAX_NAME = 255;
    private static final String DIGITS = "\\d{1,9}";
    private static final Pattern NUMBER = Pattern.compile(DIGITS);

    private PartitionFolder() {}

    public static String name(TopicPartition partition) {
        return name(partition, 0);
    }

    /** The name for a partition if so many names before it are taken by other topics. */
    public static String name(TopicPartition partition, int taken) {
        return partition.topic() + APART.repeat(taken) + "-" + partition.partition();
    }

    public static String deletedName(TopicPartition partition) {
        return unique(partition, DELETED);
    }

    public static String strayName(TopicPartition partition) {
        return unique(partition, STRAY);
    }

    /** The name of a log that has been unclaimed since this time. */
    public static String strayName(TopicPartition partition, Instant since) {
        return strayName(partition, since, "");
    }

    /** The name of a stray log with committed records that a replica truncated at this time. */
    public static String cutTailName(TopicPartition partition, Instant since) {
        return strayName(partition, since, CUT);
    }

    /** The name of a cut tail for this log with a {@link #straySince time}. It has the same time and length. */
    public static String asCutTail(String strayName) {
        int random = strayName.lastIndexOf('.') + 1;
        return strayName.substring(0, random) + CUT + strayName.substring(random + CUT.length());
    }

    public static boolean isCutTail(String name) {
        return straySince(name).isPresent() && name.startsWith(CUT, name.lastIndexOf('.') + 1);
    }

    /** Whether this is the name of any stray log. */
    public static boolean isStray(String name) {
        return name.endsWith(STRAY);
    }

    private static String strayName(TopicPartition partition, Instant since, String kind) {
        String random =
                Uuid.randomUuid().toString().replaceAll("[^A-Za-z0-9]", "0").substring(0, 8);
        return unique(partition, SINCE.format(since) + "." + kind + random, STRAY);
    }

    /** Since when the log in a folder of this name has been unclaimed; empty for all others. */
    public static Optional<Instant> straySince(String name) {
        String[] parts = name.split("\\.", -1);
        if (parts.length < 3 || !name.endsWith(STRAY)) {
            return Optional.empty();
        }
        try {
            return Optional.of(SINCE.parse(parts[parts.length - 2], Instant::from));
        } catch (DateTimeParseException anotherStray) {
            return Optional.empty();
        }
    }

    public static String futureName(TopicPartition partition) {
        return unique(partition, FUTURE);
    }

    /** The name that a future log's folder gets when the move is abandoned. */
    public static Path deletedFuture(Path folder) {
        String name = folder.getFileName().toString();
        return folder.resolveSibling(name.substring(0, name.length() - FUTURE.length()) + DELETED);
    }

    /** The partition number in a future log's folder name. The topic name may be shortened, so only the topic id identifies the topic. */
    public static OptionalInt parseFuture(String name) {
        int dot = name.lastIndexOf('.');
        return dot > 0 && name.endsWith(FUTURE)
                ? parse(name.substring(0, dot)).stream()
                        .mapToInt(TopicPartition::partition)
                        .findFirst()
                : OptionalInt.empty();
    }

    public static boolean isDeleted(String name) {
        return DELETED_NAME.matcher(name).matches();
    }

    /** The partition that a folder of this name holds. */
    public static Optional<TopicPartition> parse(String name) {
        int dash = name.lastIndexOf('-');
        if (dash <= 0 || !NUMBER.matcher(name.substring(dash + 1)).matches()) {
            return Optional.empty();
        }
        int end = dash;
        while (end > 1 && name.startsWith(APART, end - 1)) {
            end--;
        }
        return Optional.of(new TopicPartition(name.substring(0, end), Integer.parseInt(name.substring(dash + 1))));
    }

    private static String unique(TopicPartition partition, String suffix) {
        return unique(partition, Uuid.randomUuid().toString().replaceAll("[^A-Za-z0-9]", "0"), suffix);
    }

    private static String unique(TopicPartition partition, String id, String suffix) {
        String end = "-" + partition.partition() + "." + id + suffix;
        // A topic name can be almost as long as the longest folder name, so it may be shortened.
        return partition.topic().substring(0, Math.min(partition.topic().length(), MAX_NAME - end.length())) + end;
    }
}
