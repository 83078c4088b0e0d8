package io.ottla.http.rest.stream.position;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;

/** How far a reader has got in a topic: for each partition, the offset that is to come next (safety rule H1). For one thread. */
public final class Position {
    /** Stands for a leader epoch that is not known. */
    public static final int NO_EPOCH = -1;

    private final Optional<Topic> topic;

    /** Ascending. */
    private int[] partitions;

    private long[] offsets;

    /** For each partition, a leader epoch in which its log had the records that were read. */
    private int[] epochs;

    private long wholeAtSeconds;

    /**
     * The topic of a position.
     *
     * @param nameHash tells a position of another topic from one of a deleted topic with the same name
     */
    public record Topic(Uuid id, int nameHash) {
        static final int HASH_BITS = 18;

        /** The topic with this name and id. */
        public static Topic of(String name, Uuid id) {
            return new Topic(id, (name.hashCode() * 0x9E3779B1) >>> (Integer.SIZE - HASH_BITS));
        }
    }

    Position(Optional<Topic> topic, int[] partitions, long[] offsets) {
        this.topic = topic;
        this.partitions = partitions;
        this.offsets = offsets;
        epochs = new int[partitions.length];
        Arrays.fill(epochs, NO_EPOCH);
    }

    /** Without a topic, it is written as a list of offsets, which nodes of every version read. */
    public static Position of(Optional<Topic> topic, Map<Integer, Long> offsets) {
        SortedMap<Integer, Long> sorted = new TreeMap<>(offsets);
        return new Position(
                topic,
                sorted.keySet().stream().mapToInt(Integer::intValue).toArray(),
                sorted.values().stream().mapToLong(Long::longValue).toArray());
    }

    Optional<Topic> topic() {
        return topic;
    }

    /** Whether it names this topic, or none. */
    public boolean isOf(Topic other) {
        return topic.orElse(other).equals(other);
    }

    /** The number of its partitions. */
    public int size() {
        return partitions.length;
    }

    int partitionAt(int index) {
        return partitions[index];
    }

    long offsetAt(int index) {
        return offsets[index];
    }

    int epochAt(int index) {
        return epochs[index];
    }

    /** Empty for a partition that it does not name. */
    public OptionalLong offset(int partition) {
        int index = Arrays.binarySearch(partitions, partition);
        return index < 0 ? OptionalLong.empty() : OptionalLong.of(offsets[index]);
    }

    /** A leader epoch in which the partition's log had the records that were read, or {@link #NO_EPOCH}. */
    public int epoch(int partition) {
        int index = Arrays.binarySearch(partitions, partition);
        return index < 0 ? NO_EPOCH : epochs[index];
    }

    /** When the reader of a compacted topic last lacked no deletion, in seconds since 1970; 0 for another topic. */
    public long wholeAtSeconds() {
        return wholeAtSeconds;
    }

    /** Sets {@link #wholeAtSeconds}. */
    public void setWholeAt(long seconds) {
        wholeAtSeconds = seconds;
    }

    /** This offset is to come next. */
    public void set(int partition, long offset) {
        int index = indexOf(partition);
        offsets[index] = offset;
    }

    /** Sets an {@link #epoch}. */
    public void setEpoch(int partition, int epoch) {
        int index = indexOf(partition);
        epochs[index] = epoch;
    }

    /** A partition that it does not name yet begins at 0. */
    private int indexOf(int partition) {
        int index = Arrays.binarySearch(partitions, partition);
        if (index >= 0) {
            return index;
        }
        index = -index - 1;
        int after = partitions.length - index;
        partitions = Arrays.copyOf(partitions, partitions.length + 1);
        offsets = Arrays.copyOf(offsets, partitions.length);
        epochs = Arrays.copyOf(epochs, partitions.length);
        System.arraycopy(partitions, index, partitions, index + 1, after);
        System.arraycopy(offsets, index, offsets, index + 1, after);
        System.arraycopy(epochs, index, epochs, index + 1, after);
        partitions[index] = partition;
        offsets[index] = 0;
        epochs[index] = NO_EPOCH;
        return index;
    }

    @Override
    public String toString() {
        return new PositionWriter().text(this);
    }
}
