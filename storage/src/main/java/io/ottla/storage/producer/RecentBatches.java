package io.ottla.storage.producer;

import java.util.OptionalInt;

/**
 * The last five batches of one producer epoch, their append results, and the start of the gapless sequence range that
 * they end. That range matters after a failover: a producer may retry a batch that is older than the last five.
 */
final class RecentBatches {
    static final int CAPACITY = 5;

    /** Sequence numbers wrap at 2^31. Further back than this, an old number cannot be distinguished from a future one. */
    private static final long LONGEST_ROW = 1L << 30;

    private final int[] lastSequences = new int[CAPACITY];
    private final long[] lastOffsets = new long[CAPACITY];
    private final int[] offsetDeltas = new int[CAPACITY];
    private final long[] timestamps = new long[CAPACITY];
    private int oldest;
    private int count;

    /** The length of the gapless sequence range that ends at the newest record. */
    private long row;

    void clear() {
        oldest = 0;
        count = 0;
        row = 0;
    }

    boolean isEmpty() {
        return count == 0;
    }

    int size() {
        return count;
    }

    /** The slot of a batch by its age: 0 is the oldest. */
    int slot(int age) {
        return (oldest + age) % CAPACITY;
    }

    void add(int lastSequence, long lastOffset, int offsetDelta, long timestamp) {
        boolean goesOn = count > 0 && behind(firstSequence(lastSequence, offsetDelta), lastSequences[newest()]) == 1;
        row = Math.min(LONGEST_ROW, (goesOn ? row : 0) + offsetDelta + 1);
        int slot = (oldest + count) % CAPACITY;
        if (count == CAPACITY) {
            oldest = (oldest + 1) % CAPACITY;
        } else {
            count++;
        }
        lastSequences[slot] = lastSequence;
        lastOffsets[slot] = lastOffset;
        offsetDeltas[slot] = offsetDelta;
        timestamps[slot] = timestamp;
    }

    /** The slot of the batch with just these sequence numbers. */
    OptionalInt find(int firstSequence, int lastSequence) {
        for (int i = 0; i < count; i++) {
            int slot = slot(i);
            if (lastSequences[slot] == lastSequence && firstSequence(slot) == firstSequence) {
                return OptionalInt.of(slot);
            }
        }
        return OptionalInt.empty();
    }

    /**
     * Whether a batch with these sequence numbers was stored before the remembered batches. An epoch accepts only consecutive numbers, so
     * every number in the gapless range is in the log.
     */
    boolean storedEarlier(int firstSequence, int lastSequence) {
        if (count == 0 || lastSequences[newest()] < 0) {
            return false;
        }
        int newest = lastSequences[newest()];
        int backToOldest = behind(newest, firstSequence(slot(0)));
        return behind(newest, lastSequence) > backToOldest && behind(newest, firstSequence) < row;
    }

    /** The base offset of the oldest remembered batch. */
    long startOffset() {
        int slot = slot(0);
        return lastOffsets[slot] - offsetDeltas[slot];
    }

    int newest() {
        if (count == 0) {
            throw new IllegalStateException("no batch is remembered");
        }
        return slot(count - 1);
    }

    int lastSequence(int slot) {
        return lastSequences[slot];
    }

    long lastOffset(int slot) {
        return lastOffsets[slot];
    }

    int offsetDelta(int slot) {
        return offsetDeltas[slot];
    }

    long timestamp(int slot) {
        return timestamps[slot];
    }

    private int firstSequence(int slot) {
        return firstSequence(lastSequences[slot], offsetDeltas[slot]);
    }

    private static int firstSequence(int lastSequence, int offsetDelta) {
        return behind(lastSequence, offsetDelta);
    }

    /** The difference {@code sequence - earlier}, modulo 2^31. */
    private static int behind(int sequence, int earlier) {
        return (sequence - earlier) & Integer.MAX_VALUE;
    }
}
