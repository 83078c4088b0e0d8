package io.ottla.records.search;

import io.ottla.limits.heap.HeapShare;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * Merges the matches of a topic's partitions by time. Within a partition they stay in the order of their offsets, also where their
 * timestamps do not. A match comes only when no partition is expected to have an earlier one. Blocks; for one thread.
 */
public final class TopicSearch {
    /** A node runs a dozen searches at once. */
    private static final long MAX_STEP_BYTES = Math.min(8L << 20, HeapShare.ONE_SEARCH_STEP.bytes());

    private static final long MAX_HELD_BYTES = 3 * MAX_STEP_BYTES;

    /** The offsets in the windows of all partitions. Going backwards, a step that ends early has read them in vain. */
    private static final int ROUND_OFFSETS = 20_000;

    private static final int MIN_WIDEST_WINDOW = 500;

    private final RangeReader reader;
    private final Predicate<ConsumerRecord<byte[], byte[]>> filter;
    private final Map<TopicPartition, Lane> lanes = new HashMap<>();
    private final Comparator<Lane> order;
    private long heldBytes;

    /** A search of these ranges from their starts, or from their ends if it goes {@code backwards}. */
    public TopicSearch(
            RangeReader reader,
            Map<TopicPartition, Range> ranges,
            boolean backwards,
            Predicate<ConsumerRecord<byte[], byte[]>> filter) {
        this.reader = reader;
        this.filter = filter;
        int widest = Math.max(MIN_WIDEST_WINDOW, ROUND_OFFSETS / Math.max(1, ranges.size()));
        ranges.forEach((partition, range) -> lanes.put(partition, new Lane(partition, range, backwards, widest)));
        order = Comparator.comparingLong(Lane::rank)
                .thenComparingInt(lane -> (backwards ? -1 : 1) * lane.partition.partition());
    }

    /** The next matches: at most {@code limit}, fewer if they are large, if the time is over, or at the end. */
    public List<ConsumerRecord<byte[], byte[]>> next(int limit, BooleanSupplier timeIsOver) {
        List<ConsumerRecord<byte[], byte[]>> found = new ArrayList<>();
        PriorityQueue<Lane> queue = queue();
        long bytes = 0;
        while (!queue.isEmpty() && found.size() < limit && bytes < MAX_STEP_BYTES) {
            Lane first = queue.remove();
            if (first.hasMatch()) {
                ConsumerRecord<byte[], byte[]> match = first.takeMatch();
                found.add(match);
                bytes += Lane.size(match);
                heldBytes -= Lane.size(match);
                if (!first.isDone()) {
                    queue.add(first);
                }
            } else if (timeIsOver.getAsBoolean()) {
                break;
            } else {
                read(first, limit - found.size(), timeIsOver);
                queue = queue();
            }
        }
        return found;
    }

    private PriorityQueue<Lane> queue() {
        PriorityQueue<Lane> queue = new PriorityQueue<>(order);
        lanes.values().stream().filter(lane -> !lane.isDone()).forEach(queue::add);
        return queue;
    }

    /** The first lane may always hold one match, so the search goes on when memory is short. */
    private void read(Lane first, int wanted, BooleanSupplier timeIsOver) {
        Map<TopicPartition, Range> windows = new HashMap<>();
        for (Lane lane : lanes.values()) {
            if (lane == first || (heldBytes < MAX_HELD_BYTES && !lane.hasMatch() && !lane.isDone())) {
                windows.put(lane.partition, lane.openWindow());
            }
        }
        Map<TopicPartition, Long> reached = reader.read(
                windows,
                record -> {
                    Lane lane = lane(new TopicPartition(record.topic(), record.partition()));
                    boolean full = lane.matchCount() >= wanted
                            || (heldBytes >= MAX_HELD_BYTES && (lane != first || lane.hasMatch()));
                    long before = lane.heldBytes();
                    boolean taken = lane.accept(record, filter.test(record), full);
                    heldBytes += lane.heldBytes() - before;
                    return taken;
                },
                timeIsOver);
        reached.forEach((partition, offset) -> lane(partition).closeWindow(offset, wanted));
        heldBytes = lanes.values().stream().mapToLong(Lane::heldBytes).sum();
    }

    private Lane lane(TopicPartition partition) {
        return Objects.requireNonNull(lanes.get(partition));
    }

    /** The offsets that the search has not passed. A new search of them continues this one. */
    public Map<TopicPartition, Range> rest() {
        Map<TopicPartition, Range> rest = new HashMap<>();
        lanes.forEach((partition, lane) -> rest.put(partition, lane.rest()));
        return rest;
    }

    /** How many offsets the search has not passed. */
    public long remaining() {
        return lanes.values().stream().mapToLong(lane -> lane.rest().size()).sum();
    }

    /** How many records were read in the offsets that the search has passed. */
    public long scanned() {
        return lanes.values().stream().mapToLong(Lane::scanned).sum();
    }
}
