package io.ottla.protocol.fetch;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The pending response to one follower fetch. It grows while the fetch is parked: a partition that signals again is
 * reread from the same offset, and its previous slice is released. Owns log slices. Confined to one event loop.
 */
public final class ReplicaAnswer {
    private final ReadBudget budget;
    private final Map<FetchKey, PartitionRead> found = new LinkedHashMap<>();

    private long storedBytes;

    /** An answer with nothing in it. */
    public ReplicaAnswer(int maxBytes) {
        this.budget = new ReadBudget(maxBytes);
    }

    ReadBudget budget() {
        return budget;
    }

    void add(PartitionRead read) {
        found.put(read.key(), read);
        storedBytes += read.storedBytes();
    }

    /** This partition is about to be read again. */
    void takeBack(FetchKey key) {
        PartitionRead before = found.remove(key);
        if (before != null) {
            budget.giveBack(before.bytes());
            storedBytes -= before.storedBytes();
            before.release();
        }
    }

    /** Whether there is nothing to tell. */
    public boolean isEmpty() {
        return found.isEmpty();
    }

    /** Whether it holds something that the follower must hear of now. */
    public boolean isUrgent() {
        return found.values().stream().anyMatch(PartitionRead::isUrgent);
    }

    /** Bytes of records. */
    public long bytes() {
        return found.values().stream().mapToLong(PartitionRead::bytes).sum();
    }

    /** The bytes that its pointers name. */
    public long storedBytes() {
        return storedBytes;
    }

    /** What was read, in that order. */
    public List<PartitionRead> reads() {
        return List.copyOf(found.values());
    }

    /** Gives up everything. */
    public void release() {
        found.values().forEach(PartitionRead::release);
    }
}
