package io.ottla.storage.batch;

import java.nio.ByteBuffer;

/**
 * The fast path of {@link RecordWalk}: it validates ordinary uncompressed records in place. It never rejects a batch. Records that it cannot
 * accept go through the full walk, which finds the cause.
 */
final class RecordSkim {
    /** The result for records that were not accepted. */
    static final long UNDECIDED = Long.MIN_VALUE;

    private final ByteBuffer records;
    private final int limit;

    /** The read position. It is set beyond the limit once a field is unreadable. */
    private int at;

    private RecordSkim(ByteBuffer records) {
        this.records = records;
        this.limit = records.limit();
        this.at = records.position();
    }

    /**
     * Returns the largest timestamp, or {@link #UNDECIDED}.
     *
     * @param records holds exactly {@code count} records between its position and limit
     * @param earliestMs the lowest timestamp to accept; at least 0
     */
    static long maxTimestamp(
            ByteBuffer records, int count, long baseTimestamp, long earliestMs, long latestMs, boolean keysRequired) {
        RecordSkim in = new RecordSkim(records);
        long max = BatchHeader.NONE;
        for (int index = 0; index < count; index++) {
            int length = in.varint();
            int start = in.at;
            in.skip(1);
            long timestamp = baseTimestamp + in.varint();
            int offsetDelta = in.varint();
            int keyLength = in.varint();
            in.skip(keyLength);
            in.skip(in.varint());
            int headers = in.varint();
            if ((headers != 0 && !in.skipHeaders(headers))
                    || in.at > in.limit
                    || in.at - start != length
                    || offsetDelta != index
                    || (keysRequired && keyLength < 0)
                    || timestamp < earliestMs
                    || timestamp > latestMs) {
                return UNDECIDED;
            }
            // This does not change the position, but the CPU can compute it before it has read this record's fields.
            in.at = start + length;
            max = Math.max(max, timestamp);
        }
        return in.at == in.limit ? max : UNDECIDED;
    }

    private boolean skipHeaders(int count) {
        for (int left = count; left > 0; left--) {
            int keyLength = varint();
            if (keyLength < 0 || at > limit) {
                return false;
            }
            skip(keyLength);
            skip(varint());
        }
        return count >= 0;
    }

    /** A negative length stands for null. */
    private void skip(int length) {
        if (length > limit - at) {
            at = Integer.MAX_VALUE;
        } else if (length > 0) {
            at += length;
        }
    }

    /** A zig-zag varint of up to four bytes. Nearly all take one or two. */
    private int varint() {
        int raw = next();
        if (raw < 0) {
            raw = (raw & 0x7f) | (next() << 7);
            if (raw < 0) {
                raw = lastTwoBytes(raw & 0x3fff);
            }
        }
        return (raw >>> 1) ^ -(raw & 1);
    }

    private int lastTwoBytes(int firstTwo) {
        int raw = firstTwo | (next() << 14);
        if (raw < 0) {
            raw = (raw & 0x1fffff) | (next() << 21);
        }
        return raw < 0 ? unreadable() : raw;
    }

    private int next() {
        return at < limit ? records.get(at++) : unreadable();
    }

    private int unreadable() {
        at = Integer.MAX_VALUE;
        return 0;
    }
}
