package io.ottla.streams.store;

import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.apache.kafka.streams.KeyValue;
import org.jspecify.annotations.Nullable;

/** A pass over a range of {@link MemoryBytes} that meets no key which is added after its start. Thread-safe. */
final class MemoryScan {
    /** A view in the order of the pass. */
    private final NavigableMap<byte[], byte[]> range;

    private final Comparator<? super byte[]> order;
    private final Predicate<byte[]> inRange;
    private final boolean showsOldValues;

    /** What the keys ahead held at the start, for those that have changed since. */
    private final NavigableMap<byte[], Optional<byte[]>> atStart;

    private byte @Nullable [] last;

    /** Without {@code showsOldValues} it shows the present values of its keys, as Kafka's stores do. */
    MemoryScan(NavigableMap<byte[], byte[]> range, Predicate<byte[]> inRange, boolean showsOldValues) {
        this.range = range;
        this.inRange = inRange;
        this.showsOldValues = showsOldValues;
        order = Objects.requireNonNull(range.comparator());
        atStart = new TreeMap<>(order);
    }

    /** Call it before a key is written or deleted. */
    synchronized void beforeChange(byte[] key) {
        if (inRange.test(key) && (last == null || order.compare(key, last) > 0)) {
            atStart.computeIfAbsent(key, same -> Optional.ofNullable(range.get(key)));
        }
    }

    /** Call it after a key is deleted. One that has come and gone needs no note. */
    synchronized void afterDeletion(byte[] key) {
        atStart.remove(key, Optional.empty());
    }

    /** Null at the end. */
    synchronized @Nullable KeyValue<byte[], byte[]> next() {
        while (true) {
            Map.Entry<byte[], byte[]> present = last == null ? range.firstEntry() : range.higherEntry(last);
            if (atStart.isEmpty() || (present != null && order.compare(present.getKey(), atStart.firstKey()) < 0)) {
                last = present == null ? last : present.getKey();
                return present == null ? null : KeyValue.pair(present.getKey(), present.getValue());
            }
            Map.Entry<byte[], Optional<byte[]>> changed = atStart.pollFirstEntry();
            last = changed.getKey();
            byte[] value = changed.getValue()
                    .map(old -> showsOldValues ? old : range.get(changed.getKey()))
                    .orElse(null);
            if (value != null) {
                return KeyValue.pair(last, value);
            }
        }
    }
}
