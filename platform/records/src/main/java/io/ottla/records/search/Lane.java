package io.ottla.records.search;

import io.ottla.limits.records.RecordLimit;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * One partition during a search. It is read in windows, which move away from where the search began. A record's rank is its time, or
 * its negated time when the search goes backwards, so the lowest rank comes next.
 */
final class Lane {
    private static final long WINDOW_BYTES = 4L << 20;
    private static final long FIRST_WINDOW = 16;
    private static final int WIDENING = 4;
    private static final int LOOK_AHEAD = 8;

    final TopicPartition partition;
    private final boolean backwards;
    private final long maxWindow;

    /** Matches that wait for the other partitions, the next one first. */
    private final Deque<ConsumerRecord<byte[], byte[]>> matches = new ArrayDeque<>();

    private final long offsets;
    private long visited;
    private Range unread;
    private long windowSize = FIRST_WINDOW;

    /** The rank that the unread records are expected to begin with. */
    private long expectedRank = Long.MIN_VALUE;

    private Range window = new Range(0, 0);
    private boolean reading;
    private long windowBytes;
    private long heldBytes;

    /** The rank at the far end of the window so far. */
    private @Nullable Long edgeRank;

    Lane(TopicPartition partition, Range range, boolean backwards, long maxWindow) {
        this.partition = partition;
        this.backwards = backwards;
        unread = range;
        offsets = range.size();
        this.maxWindow = maxWindow;
    }

    boolean hasMatch() {
        return !matches.isEmpty();
    }

    boolean isDone() {
        return matches.isEmpty() && unread.size() == 0;
    }

    /** The lowest rank of what comes next, so that a few records with odd timestamps do not hold back those behind them. */
    long rank() {
        long lowest =
                matches.isEmpty() || (matches.size() < LOOK_AHEAD && unread.size() > 0) ? expectedRank : Long.MAX_VALUE;
        Iterator<ConsumerRecord<byte[], byte[]>> next = matches.iterator();
        for (int seen = 0; seen < LOOK_AHEAD && next.hasNext(); seen++) {
            lowest = Math.min(lowest, rankOf(next.next()));
        }
        return lowest;
    }

    long heldBytes() {
        return heldBytes;
    }

    ConsumerRecord<byte[], byte[]> takeMatch() {
        heldBytes -= size(matches.getFirst());
        return matches.removeFirst();
    }

    /** What the search has not passed yet. */
    Range rest() {
        if (matches.isEmpty() || reading) {
            return unread;
        }
        long next = matches.getFirst().offset();
        return backwards ? new Range(unread.from(), next + 1) : new Range(next, unread.until());
    }

    /** What was read ahead is read again by a search of the rest, so it does not count. */
    long scanned() {
        return Math.min(visited, offsets - rest().size());
    }

    Range openWindow() {
        long size = Math.min(windowSize, unread.size());
        window = backwards
                ? new Range(unread.until() - size, unread.until())
                : new Range(unread.from(), unread.from() + size);
        reading = true;
        windowBytes = 0;
        edgeRank = null;
        return window;
    }

    /**
     * Takes the window's next record, and returns false if it has to stay unread.
     *
     * @param full whether the lane may hold no further match
     */
    boolean accept(ConsumerRecord<byte[], byte[]> record, boolean matching, boolean full) {
        visited++;
        windowBytes += size(record);
        if (!backwards || edgeRank == null) {
            edgeRank = rankOf(record);
        }
        if (!matching) {
            return true;
        }
        if (full && !backwards) {
            return false;
        }
        heldBytes += size(record);
        if (backwards) {
            matches.addFirst(record);
        } else {
            matches.addLast(record);
        }
        if (full) {
            // The oldest match is left to a later window.
            ConsumerRecord<byte[], byte[]> oldest = matches.removeLast();
            heldBytes -= size(oldest);
            window = new Range(oldest.offset() + 1, window.until());
            edgeRank = rankOf(oldest);
        }
        return true;
    }

    int matchCount() {
        return matches.size();
    }

    /** Going backwards, a window counts only if it was read to its end. */
    void closeWindow(long reached, int wanted) {
        reading = false;
        if (backwards && reached < window.until()) {
            matches.clear();
            heldBytes = 0;
            return;
        }
        unread = backwards ? new Range(unread.from(), window.from()) : new Range(reached, unread.until());
        expectedRank = edgeRank == null ? expectedRank : edgeRank;
        if (matches.size() < wanted && windowBytes < WINDOW_BYTES) {
            // Compaction can leave long stretches without any record.
            windowSize = Math.min(windowSize * WIDENING, windowBytes == 0 ? Long.MAX_VALUE / WIDENING : maxWindow);
        }
    }

    private long rankOf(ConsumerRecord<byte[], byte[]> record) {
        return backwards ? -record.timestamp() : record.timestamp();
    }

    static long size(ConsumerRecord<byte[], byte[]> record) {
        long size = 1 + length(record.key()) + length(record.value());
        // Reading a header also releases its reference to the fetched batch.
        for (Header header : record.headers()) {
            size += RecordLimit.HEADER_BYTES + header.key().length() + length(header.value());
        }
        return size;
    }

    private static long length(byte @Nullable [] data) {
        return data == null ? 0 : data.length;
    }
}
