package io.ottla.actors.controller.state.feed;

import io.ottla.actors.metadata.MetadataEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * The newest committed events, for brokers that lack only those. Bounded by the work they stand for: an event that changes
 * a thousand partitions counts as much as a thousand events.
 */
public final class RecentEvents {
    private final long maxWeight;
    private final Deque<MetadataEvent> events = new ArrayDeque<>();
    private long weight;
    private long after;

    /**
     * An empty buffer.
     *
     * @param after the last event before the first one added
     * @param maxWeight how many changes are kept
     */
    public RecentEvents(long after, long maxWeight) {
        this.after = after;
        this.maxWeight = maxWeight;
    }

    /** Adds the next committed event, and drops the oldest events beyond the bound. */
    public void add(MetadataEvent event) {
        events.addLast(event);
        weight += weight(event);
        while (weight > maxWeight && !events.isEmpty()) {
            weight -= weight(events.removeFirst());
            after++;
        }
    }

    /** The events after this sequence number; empty if some of them were dropped, or if the number is beyond the newest event. */
    public Optional<List<MetadataEvent>> since(long sequenceNr) {
        if (sequenceNr < after || sequenceNr > after + events.size()) {
            return Optional.empty();
        }
        return Optional.of(new ArrayList<>(events).subList((int) (sequenceNr - after), events.size()));
    }

    private static long weight(MetadataEvent event) {
        return switch (event) {
            case MetadataEvent.TopicCreated created ->
                1L + created.assignments().size();
            case MetadataEvent.PartitionsAdded added -> 1L + added.assignments().size();
            case MetadataEvent.PartitionsChanged changed ->
                1L + changed.changes().size();
            default -> 1;
        };
    }
}
