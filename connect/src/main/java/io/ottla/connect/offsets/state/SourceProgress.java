package io.ottla.connect.offsets.state;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The offsets that a source may commit: in each partition, that of the last record before the first unacknowledged one.
 * Not thread-safe.
 */
public final class SourceProgress<P, O> {
    private final Map<P, Deque<Ticket<P, O>>> pending = new HashMap<>();
    private final Map<P, O> ready = new HashMap<>();
    private int size;
    private long submitted;
    private Optional<Ticket<P, O>> oldest = Optional.empty();
    /** Stands for one submitted record. */
    public static final class Ticket<P, O> {
        private final P partition;
        private final O offset;
        private final Deque<Ticket<P, O>> queue;
        private final long number;
        private boolean acknowledged;

        private Ticket(P partition, O offset, Deque<Ticket<P, O>> queue, long number) {
            this.partition = partition;
            this.offset = offset;
            this.queue = queue;
            this.number = number;
        }

        /** The record's source partition. */
        public P partition() {
            return partition;
        }
    }
    /** Adds a record, in the order of the source. */
    public Ticket<P, O> submit(P partition, O offset) {
        Ticket<P, O> ticket = new Ticket<>(
                partition, offset, pending.computeIfAbsent(partition, unused -> new ArrayDeque<>()), submitted++);
        ticket.queue.add(ticket);
        size++;
        return ticket;
    }
    /** Marks a record as written or skipped, in any order. */
    public void acknowledge(Ticket<P, O> ticket) {
        ticket.acknowledged = true;
        Deque<Ticket<P, O>> queue = ticket.queue;
        while (!queue.isEmpty() && queue.getFirst().acknowledged) {
            ready.put(ticket.partition, queue.removeFirst().offset);
            size--;
        }
        if (queue.isEmpty()) {
            pending.remove(ticket.partition, queue);
        }
    }
    /** Removes and returns the offsets to commit. */
    public Map<P, O> take() {
        Map<P, O> taken = new HashMap<>(ready);
        ready.clear();
        return taken;
    }
    /** The oldest unacknowledged record, if it already was that at the last call. */
    public Optional<Ticket<P, O>> overdue() {
        Optional<Ticket<P, O>> overdue = oldest.filter(ticket -> !ticket.acknowledged);
        oldest = pending.values().stream().map(Deque::getFirst).min(Comparator.comparingLong(ticket -> ticket.number));
        return overdue;
    }

    /** Takes back the offsets of a failed commit, unless newer ones are ready. */
    public void restore(Map<P, O> taken) {
        taken.forEach((partition, offset) -> {
            if (!ready.containsKey(partition)) {
                ready.put(partition, offset);
            }
        });
    }
    /** The number of records whose offsets are not ready. */
    public int size() {
        return size;
    }
}
