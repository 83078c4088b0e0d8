package io.ottla.storage.producer;

import io.ottla.limits.heap.CompactTable;
import java.util.Arrays;
import java.util.OptionalInt;

/**
 * The last five batches of one producer epoch, their append results, and the start of the gapless sequence range that
 * they end. That range matters after a failover: a producer may retry a batch that is older than the last five.
 * It is the base of {@link ProducerEntry}, which spares an object for each producer.
 */
abstract class RecentBatches extends CompactTable.Row {
    static final int CAPACITY = 5;

    /** Sequence numbers wrap at 2^31. Further back than this, an old number cannot be distinguished from a future one. */
    private static final long LONGEST_ROW = 1L << 30;

    /** A batch has three numbers: its last sequence number with its offset delta, its last offset, and its timestamp. */
    private static final int WIDTH = 3;

    private static final long[] NONE = {};

    /** The oldest batch comes first. The array grows with the batches, because most producers of a large fleet write only a few. */
    private long[] batches = NONE;

    /** The length of the gapless sequence range that ends at the newest record. */
    private int row;

    void clear() {
        batches = NONE;
        row = 0;
    }

    boolean isEmpty() {
        return batches.length == 0;
    }

    /** How many batches it has. Their slots count from 0, which is the oldest. */
    int size() {
        return batches.length / WIDTH;
    }

    void add(int lastSequence, long lastOffset, int offsetDelta, long timestamp) {
        boolean goesOn = !isEmpty() && behind(firstSequence(lastSequence, offsetDelta), lastSequence(newest())) == 1;
        row = (int) Math.min(LONGEST_ROW, (goesOn ? row : 0L) + offsetDelta + 1);
        if (size() == CAPACITY) {
            System.arraycopy(batches, WIDTH, batches, 0, batches.length - WIDTH);
        } else {
            batches = Arrays.copyOf(batches, batches.length + WIDTH);
        }
        int at = batches.length - WIDTH;
        batches[at] = ((long) lastSequence << Integer.SIZE) | Integer.toUnsignedLong(offsetDelta);
        batches[at + 1] = lastOffset;
        batches[at + 2] = timestamp;
    }

    /** The slot of the batch with just these sequence numbers. */
    OptionalInt find(int firstSequence, int lastSequence) {
        for (int slot = 0; slot < size(); slot++) {
            if (lastSequence(slot) == lastSequence && firstSequence(slot) == firstSequence) {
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
        if (isEmpty() || lastSequence(newest()) < 0) {
            return false;
        }
        int newest = lastSequence(newest());
        int backToOldest = behind(newest, firstSequence(0));
        return behind(newest, lastSequence) > backToOldest && behind(newest, firstSequence) < row;
    }

    /** The base offset of the oldest remembered batch. */
    long startOffset() {
        return lastOffset(0) - offsetDelta(0);
    }

    int newest() {
        if (isEmpty()) {
            throw new IllegalStateException("no batch is remembered");
        }
        return size() - 1;
    }

    int lastSequence(int slot) {
        return (int) (batches[slot * WIDTH] >> Integer.SIZE);
    }

    long lastOffset(int slot) {
        return batches[slot * WIDTH + 1];
    }

    int offsetDelta(int slot) {
        return (int) batches[slot * WIDTH];
    }

    long timestamp(int slot) {
        return batches[slot * WIDTH + 2];
    }

    private int firstSequence(int slot) {
        return firstSequence(lastSequence(slot), offsetDelta(slot));
    }

    private static int firstSequence(int lastSequence, int offsetDelta) {
        return behind(lastSequence, offsetDelta);
    }

    /** The difference {@code sequence - earlier}, modulo 2^31. */
    private static int behind(int sequence, int earlier) {
        return (sequence - earlier) & Integer.MAX_VALUE;
    }
}
