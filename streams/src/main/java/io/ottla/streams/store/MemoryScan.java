package io.ottla.streams.store;

import java.util.Comparator;
import java.util.Iterator;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.apache.kafka.streams.KeyValue;
import org.jspecify.annotations.Nullable;

/**
 * A pass over a range of {@link MemoryBytes} that meets no key which is added after its start. It copies the keys that lie ahead only
 * when one is about to be added among them. Thread-safe.
 */
final class MemoryScan {
    /** A view in the order of the pass. */
    private final NavigableMap<byte[], byte[]> range;

    private final Comparator<? super byte[]> order;
    private final Predicate<byte[]> inRange;

    /** The keys ahead that the range had at the start: until the copy only the deleted ones, because these may come back. */
    private final NavigableSet<byte[]> known;

    private Iterator<byte[]> keys;
    private boolean copied;
    private byte @Nullable [] last;

    MemoryScan(NavigableMap<byte[], byte[]> range, Predicate<byte[]> inRange) {
        this.range = range;
        this.inRange = inRange;
        order = Objects.requireNonNull(range.comparator());
        known = new TreeSet<>(order);
        keys = range.keySet().iterator();
    }

    /** Call it before a key is added or deleted. */
    synchronized void beforeChange(byte[] key, boolean adds) {
        if (copied || !inRange.test(key) || (last != null && order.compare(key, last) <= 0)) {
            return;
        }
        if (adds) {
            known.addAll((last == null ? range : range.tailMap(last, false)).keySet());
            keys = (last == null ? known : known.tailSet(last, false)).iterator();
            copied = true;
        } else {
            known.add(key);
        }
    }

    /** The next entry with its present value; null at the end. */
    synchronized @Nullable KeyValue<byte[], byte[]> next() {
        while (keys.hasNext()) {
            last = keys.next();
            byte[] value = range.get(last);
            if (value != null) {
                return KeyValue.pair(last, value);
            }
        }
        return null;
    }
}
