package io.ottla.streams.store;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksIterator;

/**
 * Looks at the first values of a database whose folder does not record their format, as those of release 0.1.0 do not.
 * The application may have changed the store's builder together with the library. A doubt costs only one restore.
 */
final class UnrecordedValues {
    private static final int SAMPLE = 100;

    /** The years 1973 and 2286. Between them, eight bytes hardly are anything but a timestamp. */
    private static final long EARLIEST_MS = 100_000_000_000L;

    private static final long LATEST_MS = 10_000_000_000_000L;

    private static final int BEHIND_SCHEMA_ID = 3 * Byte.SIZE;
    private static final long RECENT_MS = Duration.ofDays(7).toMillis();

    private UnrecordedValues() {}

    /** Whether the values may have another format than the assumed one. */
    static boolean doubt(RocksDB db, StoreLayout layout, ValueFormat assumed, long lastWrittenMs) {
        if (layout.kind() != StoreLayout.Kind.KEY_VALUE && layout.kind() != StoreLayout.Kind.WINDOW) {
            return false;
        }
        List<byte[]> values = new ArrayList<>();
        try (RocksIterator entries = db.newIterator()) {
            for (entries.seekToFirst(); entries.isValid() && values.size() < SAMPLE; entries.next()) {
                if (layout.isEntry(entries.key())) {
                    values.add(entries.value());
                }
            }
        }
        return !values.isEmpty() && looksTimestamped(values, lastWrittenMs) != assumed.hasTimestamp;
    }

    /**
     * A schema registry's values begin with a zero and a schema id, which can read as a time. Then all begin with the same
     * five bytes. So do timestamps within a few hours, but those are usually recent.
     */
    static boolean looksTimestamped(List<byte[]> values, long lastWrittenMs) {
        if (!values.stream()
                .allMatch(value -> value.length >= Long.BYTES && first(value) >= ValueFormat.NO_TIMESTAMP)) {
            return false;
        }
        LongSummaryStatistics times = values.stream()
                .filter(value -> value.length > Long.BYTES)
                .mapToLong(UnrecordedValues::first)
                .filter(time -> time >= EARLIEST_MS && time < LATEST_MS)
                .summaryStatistics();
        boolean samePrefix = times.getMin() >> BEHIND_SCHEMA_ID == times.getMax() >> BEHIND_SCHEMA_ID;
        return times.getCount() > 0 && (!samePrefix || Math.abs(lastWrittenMs - times.getMax()) < RECENT_MS);
    }

    private static long first(byte[] value) {
        return ByteBuffer.wrap(value).getLong();
    }
}
