package io.ottla.streams.store;

import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/** How an {@link ExpiringStore} arranges its entries in sorted bytes. Ranges include both ends, and a null key is no limit. */
interface Slots {
    /** Window start and sequence number, or session end and start. */
    record Slot(Bytes key, long time, long second) {
        /** Reads a key that {@link OrderedKeys} has encoded with the time and the second number. */
        static Slot of(byte[] encoded) {
            return new Slot(OrderedKeys.key(encoded), timeOf(encoded), OrderedKeys.longFromEnd(encoded, Long.BYTES));
        }

        static long timeOf(byte[] encoded) {
            return OrderedKeys.longFromEnd(encoded, 2 * Long.BYTES);
        }
    }

    /** What a scan asks for. Neither its keys nor its times are the wrong way round, and its times are not negative. */
    record Range(@Nullable Bytes keyFrom, @Nullable Bytes keyTo, long from, long to, boolean reverse) {
        boolean hasOneKey() {
            return keyFrom != null && keyFrom.equals(keyTo);
        }

        boolean hasAllKeys() {
            return keyFrom == null && keyTo == null;
        }

        Range during(long first, long last) {
            return new Range(keyFrom, keyTo, first, last, reverse);
        }

        /** Scans the entries with this prefix, which sort by key and time. */
        KeyValueIterator<Slot, byte[]> scan(ByteReads source, long prefix) {
            return Cursor.map(
                    source.scan(
                            keyFrom == null ? OrderedKeys.bytesOf(prefix) : OrderedKeys.encode(prefix, keyFrom, from),
                            OrderedKeys.afterPrefix(
                                    keyTo == null
                                            ? OrderedKeys.bytesOf(prefix)
                                            : OrderedKeys.encode(prefix, keyTo, to)),
                            reverse),
                    (key, value) -> Slot.timeOf(key) < from || Slot.timeOf(key) > to
                            ? null
                            : KeyValue.pair(Slot.of(key), value));
        }

        /** Entries with the same time keep their order. */
        <V> KeyValueIterator<Slot, V> sortedByTime(List<KeyValue<Slot, V>> entries) {
            entries.sort(Comparator.comparingLong(entry -> reverse ? -entry.key.time() : entry.key.time()));
            return Cursor.of(entries.iterator());
        }
    }

    /** Call when the store has opened. */
    void load();

    /** The earliest time whose entries stay when those before this time expire. */
    long expiryBound(long time);

    /** Deletes the entries before an {@link #expiryBound}. */
    void expire(long bound);

    /** Whether entries may lie from the first {@link #expiryBound} up to the second, which is excluded. */
    boolean holdsAny(long from, long until);

    /** A null value deletes. */
    void put(Slot slot, byte @Nullable [] value);

    byte @Nullable [] get(Slot slot);

    /** The entries of each key come by time. A scan ends, whatever is written meanwhile. */
    KeyValueIterator<Slot, byte[]> scan(Range range);

    /** All entries come by time. As in Kafka, sessions with the same end come by start on disk, and by key in memory. */
    KeyValueIterator<Slot, byte[]> scanByTime(Range range);

    /** Runs a batch of writes. */
    default void exclusively(Runnable batch) {
        batch.run();
    }
}
