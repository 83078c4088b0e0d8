package io.ottla.connect.offsets.state;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The offsets that a source may commit: in each partition, that of the last group before the first unacknowledged record. A group is the
 * records in a row that have one offset, and a restarted source goes on behind all of them (safety rule P6).
 *
 * <p>Only another offset or a {@link #rest} ends a group. The last record of a poll waits for one more poll, which shows whether it shares
 * its offset. In a partition whose offsets have all been different, it does not wait for a poll that blocks. If a further record then has
 * that offset, the one before it is committed again. Not thread-safe.
 */
public final class SourceProgress<P, O> {
    /** Of the partitions with nothing to commit, those beyond this number are forgotten, the oldest first. */
    private static final int MAX_IDLE_PARTITIONS = 10_000;

    private final Map<P, Lane<P, O>> lanes = new HashMap<>();
    private final Map<P, Lane<P, O>> idle = new LinkedHashMap<>();
    private final Map<P, O> restored = new HashMap<>();
    private int size;
    private long submitted;

    /** The groups before this record have ended. */
    private long rested;

    /** The numbers of the latest poll's first record, and of the next poll's. */
    private long pollStart;

    private long pollEnd;

    private boolean sourceWaits;

    private Optional<Ticket<P, O>> oldest = Optional.empty();

    /** Stands for one submitted record. */
    public static final class Ticket<P, O> {
        private final P partition;
        private final Group<O> group;
        private final Lane<P, O> lane;
        private final long number;
        private boolean acknowledged;

        private Ticket(P partition, Group<O> group, Lane<P, O> lane, long number) {
            this.partition = partition;
            this.group = group;
            this.lane = lane;
            this.number = number;
        }

        /** The record's source partition. */
        public P partition() {
            return partition;
        }
    }

    private static final class Group<O> {
        final O offset;
        long lastNumber = -1;
        boolean isSplit;

        Group(O offset) {
            this.offset = offset;
        }

        /** No source can go on behind an offset without values. */
        boolean hasPosition() {
            return offset instanceof Map<?, ?> map ? map.values().stream().anyMatch(Objects::nonNull) : offset != null;
        }
    }

    /** One source partition. */
    private static final class Lane<P, O> {
        final Deque<Ticket<P, O>> pending = new ArrayDeque<>();

        /** The group of the last submitted record. */
        @Nullable
        Group<O> newest;

        /** The group of the last record before the pending ones. */
        @Nullable
        Group<O> last;

        /** The group before {@link #last}. */
        @Nullable
        Group<O> earlier;

        /** The group whose offset is committed. */
        @Nullable
        Group<O> taken;

        boolean sharesOffsets;
        boolean hasSeveralGroups;

        void pass(Group<O> group) {
            if (!group.equals(last)) {
                earlier = last;
                last = group;
            }
        }

        boolean isAwaited(Group<O> done) {
            return pending.stream().anyMatch(ticket -> Objects.equals(ticket.group.offset, done.offset));
        }
    }

    /** Notes the stored offset of a partition. It is ignored once the partition is known. */
    public void startAt(P partition, O offset) {
        if (!lanes.containsKey(partition) && !idle.containsKey(partition)) {
            Lane<P, O> lane = new Lane<>();
            lane.last = new Group<>(offset);
            lane.taken = lane.last;
            putAside(partition, lane);
        }
    }

    private void putAside(P partition, Lane<P, O> lane) {
        idle.put(partition, lane);
        if (idle.size() > MAX_IDLE_PARTITIONS) {
            idle.remove(idle.keySet().iterator().next());
        }
    }

    /** Adds a record, in the order of the source. Add all records of a poll before the first of them is sent. */
    public Ticket<P, O> submit(P partition, O offset) {
        Lane<P, O> lane =
                lanes.computeIfAbsent(partition, key -> Objects.requireNonNullElseGet(idle.remove(key), Lane::new));
        Group<O> group = lane.newest;
        if (group != null && Objects.equals(group.offset, offset) && mayGrow(group)) {
            lane.sharesOffsets = true;
        } else {
            lane.hasSeveralGroups = group != null;
            group = new Group<>(offset);
            lane.newest = group;
        }
        group.lastNumber = submitted;
        Ticket<P, O> ticket = new Ticket<>(partition, group, lane, submitted++);
        lane.pending.add(ticket);
        size++;
        return ticket;
    }

    private boolean mayGrow(Group<O> group) {
        return group.lastNumber >= rested && group.hasPosition();
    }

    /** Whether the next poll may bring further records of the group. */
    private boolean isOpen(Lane<P, O> lane, Group<O> group) {
        boolean isUnknown =
                !(lane.hasSeveralGroups && sourceWaits) && group.lastNumber >= pollStart && group.lastNumber < pollEnd;
        return (lane.sharesOffsets || isUnknown) && group.equals(lane.newest) && mayGrow(group);
    }

    /** All records of a poll are submitted. A poll that blocks counts as one without records, but is no {@link #rest}. */
    public void endPoll() {
        pollStart = pollEnd;
        pollEnd = submitted;
        sourceWaits = false;
    }

    /** The running poll has not returned at once, so the source had no further record ready. */
    public void pollWaits() {
        sourceWaits = true;
    }

    /** The source has said that it has no further record with the offsets so far. */
    public void rest() {
        rested = submitted;
    }

    /** How many of these records, from the first on, a transaction can have without ending inside a group. */
    public int countWholeGroups(Iterable<Ticket<P, O>> unwritten) {
        int whole = 0;
        int seen = 0;
        long needed = -1;
        for (Ticket<P, O> ticket : unwritten) {
            if (!ticket.group.isSplit) {
                if (isOpen(ticket.lane, ticket.group)) {
                    break;
                }
                needed = Math.max(needed, ticket.group.lastNumber);
            }
            seen++;
            whole = ticket.number >= needed ? seen : whole;
        }
        return whole;
    }

    /** Lets transactions end inside the record's group. Its offset still waits for its end. */
    public void split(Ticket<P, O> ticket) {
        ticket.group.isSplit = true;
    }

    /** Marks a record as written or skipped, in any order. */
    public void acknowledge(Ticket<P, O> ticket) {
        ticket.acknowledged = true;
        Deque<Ticket<P, O>> queue = ticket.lane.pending;
        while (!queue.isEmpty() && queue.getFirst().acknowledged) {
            ticket.lane.pass(queue.removeFirst().group);
            size--;
        }
    }

    /** Returns the offsets to commit, which have changed since the last call. */
    public Map<P, O> take() {
        Map<P, O> taken = new HashMap<>(restored);
        restored.clear();
        for (var entries = lanes.entrySet().iterator(); entries.hasNext(); ) {
            var entry = entries.next();
            Lane<P, O> lane = entry.getValue();
            Group<O> done = lastWritten(lane);
            if (done != null && !done.equals(lane.taken) && !lane.isAwaited(done)) {
                taken.put(entry.getKey(), done.offset);
                lane.taken = done;
            }
            if (lane.pending.isEmpty() && Objects.equals(lane.last, lane.taken)) {
                putAside(entry.getKey(), lane);
                entries.remove();
            }
        }
        return taken;
    }

    /** The last group that has ended and is acknowledged. */
    private @Nullable Group<O> lastWritten(Lane<P, O> lane) {
        Group<O> last = lane.last;
        Ticket<P, O> next = lane.pending.peekFirst();
        return last == null || isOpen(lane, last) || (next != null && next.group.equals(last)) ? lane.earlier : last;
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

    /** The number of records that are not acknowledged, or wait behind such a one. */
    public int size() {
        return size;
    }

    /** How many records have stopped waiting. */
    public long passed() {
        return submitted - size;
    }
}
