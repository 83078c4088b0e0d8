package io.ottla.connect.offsets.state;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The offsets that a source may commit: in each partition, that of the last record before the first unacknowledged one. Several records
 * may share an offset, and a source goes on behind all of them. So such an offset waits for the last of them (safety rule P6).
 * Not thread-safe.
 */
public final class SourceProgress<P, O> {
    private final Map<P, Lane<P, O>> lanes = new HashMap<>();
    private final Map<P, O> restored = new HashMap<>();
    private int size;
    private long submitted;

    /** The records before this number were followed by a pause of the source. */
    private long rested;

    private long submittedAtTake;
    private Optional<Ticket<P, O>> oldest = Optional.empty();

    /** Stands for one submitted record. */
    public static final class Ticket<P, O> {
        private final P partition;
        private final O offset;
        private final Lane<P, O> lane;
        private final long number;
        private boolean acknowledged;

        private Ticket(P partition, O offset, Lane<P, O> lane, long number) {
            this.partition = partition;
            this.offset = offset;
            this.lane = lane;
            this.number = number;
        }

        /** The record's source partition. */
        public P partition() {
            return partition;
        }
    }

    /** One source partition. */
    private static final class Lane<P, O> {
        final Deque<Ticket<P, O>> pending = new ArrayDeque<>();

        /** The last record before the pending ones, and the last before that with another offset; null once taken. */
        @Nullable
        Ticket<P, O> last;

        @Nullable
        Ticket<P, O> earlier;

        boolean lastIsShared;

        void pass(Ticket<P, O> next) {
            lastIsShared = last != null && Objects.equals(last.offset, next.offset);
            earlier = last == null || lastIsShared ? earlier : last;
            last = next;
        }

        boolean isAwaited(Ticket<P, O> done) {
            return pending.stream().anyMatch(ticket -> Objects.equals(ticket.offset, done.offset));
        }
    }

    /** Adds a record, in the order of the source. Add all records of a poll before the first of them is sent. */
    public Ticket<P, O> submit(P partition, O offset) {
        Ticket<P, O> ticket =
                new Ticket<>(partition, offset, lanes.computeIfAbsent(partition, unused -> new Lane<>()), submitted++);
        ticket.lane.pending.add(ticket);
        size++;
        return ticket;
    }

    /** The source had nothing to give, so it has no further record with the offsets so far. */
    public void rest() {
        rested = submitted;
    }

    /** Marks a record as written or skipped, in any order. */
    public void acknowledge(Ticket<P, O> ticket) {
        ticket.acknowledged = true;
        Deque<Ticket<P, O>> queue = ticket.lane.pending;
        while (!queue.isEmpty() && queue.getFirst().acknowledged) {
            ticket.lane.pass(queue.removeFirst());
            size--;
        }
    }

    /**
     * Removes and returns the offsets to commit. A shared offset may have further records in the next poll. It is taken when another
     * offset has followed, when the source has rested, or when its partition has had no record since the last call.
     */
    public Map<P, O> take() {
        Map<P, O> taken = new HashMap<>(restored);
        restored.clear();
        long quiet = Math.max(rested, submittedAtTake);
        lanes.forEach((partition, lane) -> {
            Ticket<P, O> last = lane.last;
            if (last != null
                    && !lane.isAwaited(last)
                    && (!lane.lastIsShared || !lane.pending.isEmpty() || last.number < quiet)) {
                taken.put(partition, last.offset);
                lane.last = null;
                lane.earlier = null;
            } else if (lane.earlier != null && !lane.isAwaited(lane.earlier)) {
                taken.put(partition, lane.earlier.offset);
                lane.earlier = null;
            }
        });
        lanes.values().removeIf(lane -> lane.last == null && lane.pending.isEmpty());
        submittedAtTake = submitted;
        return taken;
    }

    /** The oldest unacknowledged record, if it already was that at the last call. */
    public Optional<Ticket<P, O>> overdue() {
        Optional<Ticket<P, O>> overdue = oldest.filter(ticket -> !ticket.acknowledged);
        oldest = lanes.values().stream()
                .flatMap(lane -> lane.pending.stream().limit(1))
                .min(Comparator.comparingLong(ticket -> ticket.number));
        return overdue;
    }

    /** Takes back the offsets of a failed commit. Newer ones replace them. */
    public void restore(Map<P, O> taken) {
        restored.putAll(taken);
    }

    /** For each partition with an unwritten record, the offset of the first. */
    public Map<P, O> unwritten() {
        Map<P, O> first = new HashMap<>();
        lanes.forEach((partition, lane) ->
                lane.pending.stream().limit(1).forEach(ticket -> first.put(partition, ticket.offset)));
        return first;
    }

    /** The number of records that are not acknowledged, or wait behind such a one. */
    public int size() {
        return size;
    }

    /** How many records have stopped waiting. */
    public long passed() {
        return submitted - size;
    }
}
