package io.ottla.connect.offsets.state;

import java.util.HashMap;
import java.util.Map;

/** For each partition of a sink, the next offset to deliver and the offset to rewind to. Not thread-safe. */
public final class SinkProgress<P> {
    private final Map<P, Long> delivered = new HashMap<>();
    private final Map<P, Long> flushed = new HashMap<>();
    private final Map<P, Long> accepted = new HashMap<>();
    private final Map<P, Long> committed = new HashMap<>();
    private boolean hasStored;

    /** Starts a partition at an offset, after an assignment or a seek. What the task has accepted stays uncommitted. */
    public void startAt(P partition, long offset) {
        committed.putIfAbsent(partition, offset);
        delivered.put(partition, offset);
        flushed.put(partition, offset);
    }
    /** The task has accepted everything below this offset. */
    public void deliver(P partition, long next) {
        delivered.replace(partition, next);
    }
    /** The task has accepted the record at this offset. Delivery can be further ahead, behind markers or dropped records. */
    public void accept(P partition, long offset) {
        accepted.put(partition, offset);
    }

    /** The group has stored an offset. Returns whether it has moved. */
    public boolean commit(P partition, long offset) {
        Long before = committed.replace(partition, offset);
        return before != null && before != offset;
    }

    /** Whether the group has this offset already. */
    public boolean isCommitted(P partition, long offset) {
        return committed.getOrDefault(partition, -1L) == offset;
    }

    /** The first offset that the task has not reported as flushed, in each partition where it has accepted that record. */
    public Map<P, Long> firstUnflushed() {
        Map<P, Long> first = new HashMap<>(flushed);
        first.entrySet()
                .removeIf(one -> accepted.getOrDefault(one.getKey(), -1L) < one.getValue()
                        || delivered.getOrDefault(one.getKey(), 0L) <= one.getValue());
        return first;
    }

    /** Whether the committed offsets cover every record that the task has accepted. */
    public boolean isCommitted() {
        return accepted.entrySet().stream()
                .allMatch(last -> last.getValue() < committed.getOrDefault(last.getKey(), 0L));
    }

    /** The offsets from the committed ones to the last records that the task has accepted. */
    public long uncommitted() {
        return accepted.entrySet().stream()
                .mapToLong(last -> Math.max(0, last.getValue() + 1 - committed.getOrDefault(last.getKey(), 0L)))
                .sum();
    }

    /** The next offset to deliver in each assigned partition. */
    public Map<P, Long> delivered() {
        return new HashMap<>(delivered);
    }

    /** The offset to rewind to in each assigned partition. */
    public Map<P, Long> flushed() {
        return new HashMap<>(flushed);
    }

    /** The task reports an offset as flushed. It may be committed unless it is ahead of delivery or not assigned. */
    public boolean flush(P partition, long offset) {
        boolean valid = offset <= delivered.getOrDefault(partition, -1L);
        if (valid) {
            hasStored |= offset > flushed.getOrDefault(partition, offset);
            flushed.put(partition, offset);
        }
        return valid;
    }

    /** Whether a flush has moved an offset forward, which shows that the task's target takes records. */
    public boolean hasStored() {
        return hasStored;
    }

    /** Forgets what was not flushed, and returns the offsets to seek to. */
    public Map<P, Long> rewind() {
        delivered.putAll(flushed);
        return delivered();
    }
    /** Forgets a partition. */
    public void remove(P partition) {
        delivered.remove(partition);
        flushed.remove(partition);
        accepted.remove(partition);
        committed.remove(partition);
    }
}
