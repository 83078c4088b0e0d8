package io.ottla.coordinators.delivery;

import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.Holder;
import io.ottla.limits.heap.Tally;

/** Charges share partitions and the partitions of share sessions to the heap's account. Thread-safe. */
final class ShareMemory {
    /** A share partition with its actor. The user whose session starts it pays for it. */
    static final int PARTITION_BYTES = 4_500;

    /** A partition of a session, with its part of a waiting fetch. */
    static final int ENTRY_BYTES = 400;

    /** The keys of one step ahead. */
    private static final int LOOK_AHEAD_BYTES = 1 << 20;

    private final Tally tally = HeapAccount.OF_PROCESS.tally();

    /** Whether the principal may take this much more. A refusal is counted. */
    boolean admits(String principal, long bytes) {
        boolean admitted = tally.account().admits(holder(principal), bytes);
        if (!admitted) {
            LimitRefusals.SHARE_MEMORY.add();
        }
        return admitted;
    }

    /** Whether the principal's partitions may look further ahead. */
    boolean hasRoom(String principal) {
        return tally.account().hasRoom(LOOK_AHEAD_BYTES) || tally.account().admits(holder(principal), LOOK_AHEAD_BYTES);
    }

    /** The principal holds this much more; less if it is negative. */
    void add(String principal, long bytes) {
        if (bytes != 0) {
            tally.add(holder(principal), bytes);
        }
    }

    /** The node has stopped. */
    void close() {
        tally.close();
    }

    private static Holder holder(String principal) {
        return new Holder(HeapShare.SHARE_PARTITIONS, principal.equals(SharePartitions.NODE) ? "the node" : principal);
    }
}
