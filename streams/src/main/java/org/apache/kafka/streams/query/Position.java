package org.apache.kafka.streams.query;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The highest input offsets that a store has seen. Mutable and thread-safe. */
public class Position {
    private final Map<String, Map<Integer, Long>> position = new ConcurrentHashMap<>();

    private Position() {}

    public static Position emptyPosition() {
        return new Position();
    }

    public static Position fromMap(Map<String, ? extends Map<Integer, Long>> offsets) {
        return new Position().addAll(offsets);
    }

    public Position withComponent(String topic, int partition, long offset) {
        position.computeIfAbsent(topic, name -> new ConcurrentHashMap<>()).merge(partition, offset, Math::max);
        return this;
    }

    public Position copy() {
        return fromMap(position);
    }

    public Position merge(Position other) {
        return other == null ? this : addAll(other.position);
    }

    private Position addAll(Map<String, ? extends Map<Integer, Long>> offsets) {
        if (offsets != null) {
            offsets.forEach((topic, partitions) ->
                    partitions.forEach((partition, offset) -> withComponent(topic, partition, offset)));
        }
        return this;
    }

    public Set<String> getTopics() {
        return Collections.unmodifiableSet(position.keySet());
    }

    public Map<Integer, Long> getPartitionPositions(String topic) {
        return Collections.unmodifiableMap(position.getOrDefault(topic, Map.of()));
    }

    public boolean isEmpty() {
        return position.isEmpty();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Position that && Objects.equals(position, that.position);
    }

    @Override
    public int hashCode() {
        throw new UnsupportedOperationException("A position can change, so it cannot be a key");
    }

    @Override
    public String toString() {
        return "Position{position=" + position + "}";
    }
}
