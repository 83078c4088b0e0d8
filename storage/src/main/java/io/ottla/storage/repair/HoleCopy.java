package io.ottla.storage.repair;

import io.ottla.storage.LogView;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.compaction.IoThrottle;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Fetches the batches of one hole from whichever replica has them. A batch is accepted if it is intact, begins at the next offset, and has
 * the leader epoch that this log knows for that offset. Such a batch is the one that was lost. One thread.
 */
final class HoleCopy {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final LogView view;
    private final List<LogRepair.Source> sources;
    private final IoThrottle pace;
    private final long to;
    private long next;
    private boolean mayBeginEarlier;
    private boolean differs;
    private boolean hasTransactions;

    /** A copy of the offsets {@code [from, to)}. {@code mayBeginEarlier} is for the log's start, which may lie within a batch. */
    HoleCopy(
            LogView view,
            long from,
            long to,
            boolean mayBeginEarlier,
            List<LogRepair.Source> sources,
            IoThrottle pace) {
        this.view = view;
        this.next = from;
        this.to = to;
        this.mayBeginEarlier = mayBeginEarlier;
        this.sources = sources;
        this.pace = pace;
    }

    /** The first offset that has not been read. */
    long nextOffset() {
        return next;
    }

    /** Whether the last read found only batches that differ from the lost ones, as after a compaction. */
    boolean differs() {
        return differs;
    }

    /** Whether a batch that was read belongs to a transaction, or ends one. */
    boolean hasTransactions() {
        return hasTransactions;
    }

    /** Returns the next batches. The buffer is empty at the end of the hole, or if no replica serves them now. */
    ByteBuffer read() {
        differs = false;
        for (int index = 0; index < sources.size() && next < to; index++) {
            ByteBuffer batches = usable(sources.get(index).read(next));
            if (batches.hasRemaining()) {
                differs = false;
                pace.moved(batches.remaining());
                return batches;
            }
        }
        return NOTHING;
    }

    private ByteBuffer usable(ByteBuffer bytes) {
        int at = bytes.position();
        while (next < to && isIntact(bytes, at)) {
            if (!fits(bytes, at)) {
                differs = true;
                break;
            }
            next = BatchHeader.lastOffset(bytes, at) + 1;
            mayBeginEarlier = false;
            hasTransactions |= BatchHeader.isTransactional(bytes, at);
            at += BatchHeader.sizeInBytes(bytes, at);
        }
        return bytes.slice(bytes.position(), at - bytes.position());
    }

    /** The offset after the intact batches that these bytes begin with; {@code from} if there are none. */
    static long intactEnd(ByteBuffer bytes, long from) {
        long end = from;
        for (int at = bytes.position();
                isIntact(bytes, at) && BatchHeader.lastOffset(bytes, at) >= end;
                at += BatchHeader.sizeInBytes(bytes, at)) {
            end = BatchHeader.lastOffset(bytes, at) + 1;
        }
        return end;
    }

    private static boolean isIntact(ByteBuffer bytes, int at) {
        if (bytes.limit() - at < BatchHeader.BYTES) {
            return false;
        }
        int size = BatchHeader.sizeInBytes(bytes, at);
        return size >= BatchHeader.BYTES
                && size <= bytes.limit() - at
                && BatchHeader.magic(bytes, at) == BatchHeader.MAGIC
                && BatchHeader.computeCrc(bytes, at, size) == BatchHeader.storedCrc(bytes, at);
    }

    private boolean fits(ByteBuffer bytes, int at) {
        long first = BatchHeader.baseOffset(bytes, at);
        long last = BatchHeader.lastOffset(bytes, at);
        int epoch = BatchHeader.leaderEpoch(bytes, at);
        return (first == next || (mayBeginEarlier && first >= 0 && first < next))
                && last >= next
                && last < to
                && view.epochOf(next).orElse(epoch) == epoch;
    }
}
