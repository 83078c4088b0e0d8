package io.ottla.streams.store;

import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/**
 * Merges a range of {@link StagedBytes} with the entries below, as they were at its start. It copies the staged writes that lie ahead
 * only when one of them is about to change. Its owner guards it with its lock.
 */
final class StagedScan {
    private final KeyValueIterator<byte[], byte[]> stored;
    private final Comparator<? super byte[]> order;
    private NavigableMap<byte[], Optional<byte[]>> range;
    private Map.@Nullable Entry<byte[], Optional<byte[]>> head;
    private boolean copied;

    /** The range is a view in the order of the scan. An empty value is a deletion. */
    StagedScan(NavigableMap<byte[], Optional<byte[]>> range, KeyValueIterator<byte[], byte[]> stored) {
        this.range = range;
        this.stored = stored;
        order = Objects.requireNonNull(range.comparator());
        head = range.firstEntry();
    }

    /** Call it before a staged key is added, replaced or removed. */
    void beforeChange(byte[] key) {
        if (!copied && head != null && order.compare(key, head.getKey()) > 0) {
            range = new TreeMap<>(range.tailMap(head.getKey(), false));
            copied = true;
        }
    }

    /** Null at the end. */
    @Nullable
    KeyValue<byte[], byte[]> next() {
        while (head != null) {
            Map.Entry<byte[], Optional<byte[]>> entry = head;
            int first = stored.hasNext() ? order.compare(entry.getKey(), stored.peekNextKey()) : -1;
            if (first > 0) {
                break;
            }
            if (first == 0) {
                stored.next();
            }
            head = range.higherEntry(entry.getKey());
            if (entry.getValue().isPresent()) {
                return KeyValue.pair(entry.getKey(), entry.getValue().get());
            }
        }
        return stored.hasNext() ? stored.next() : null;
    }

    void close() {
        stored.close();
    }
}
