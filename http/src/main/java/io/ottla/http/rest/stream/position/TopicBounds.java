package io.ottla.http.rest.stream.position;

import java.util.OptionalLong;
import java.util.SortedMap;
import org.apache.kafka.common.Uuid;

/**
 * Where the partitions of a stream begin and end.
 *
 * @param tombstoneMs how long a compacted topic keeps its tombstones
 */
public record TopicBounds(String name, Uuid id, SortedMap<Integer, Range> partitions, OptionalLong tombstoneMs) {
    /**
     * One partition.
     *
     * @param readable the end for the stream's isolation level: an open transaction holds it back
     * @param epoch that of its leader, or {@link Position#NO_EPOCH}
     */
    public record Range(long first, long readable, long end, int epoch) {
        long nearest(long offset) {
            return Math.max(first, Math.min(offset, end));
        }
    }

    /** The topic, as a position names it. */
    public Position.Topic topic() {
        return Position.Topic.of(name, id);
    }
}
