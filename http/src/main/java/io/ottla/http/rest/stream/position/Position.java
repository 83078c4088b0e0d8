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
    private final Optional<Topic> topic;

    /** Ascending. */
    private int[] partitions;

    private long[] offsets;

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

    /** Empty for a partition that it does not name. */
    public OptionalLong offset(int partition) {
        int index = Arrays.binarySearch(partitions, partition);
        return index < 0 ? OptionalLong.empty() : OptionalLong.of(offsets[index]);
    }

    /** This offset is to come next. */
    public void set(int partition, long offset) {
        int index = Arrays.binarySearch(partitions, partition);
        if (index < 0) {
            index = -index - 1;
            int after = partitions.length - index;
            partitions = Arrays.copyOf(partitions, partitions.length + 1);
            offsets = Arrays.copyOf(offsets, offsets.length + 1);
            System.arraycopy(partitions, index, partitions, index + 1, after);
            System.arraycopy(offsets, index, offsets, index + 1, after);
            partitions[index] = partition;
        }
        offsets[index] = offset;
    }

    @Override
    public String toString() {
        return new PositionWriter().text(this);
    }
}
