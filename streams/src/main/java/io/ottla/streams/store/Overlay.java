package io.ottla.streams.store;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Queue;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/**
 * Shows cached updates to range reads of a custom byte store without writing them into it. If they reached its files
 * before the changelog, a replay after a crash would find the wrong old values. The write cache bounds the entries.
 *
 * @param <S> the kind of byte store
 * @param <R> the address of an entry
 */
final class Overlay<S, R> {
    /** Writes to a byte store of this kind. */
    interface Writer<S, R> {
        void put(S store, R address, byte @Nullable [] value);
    }

    private static final byte[] DELETED = {};

    /** Whether each shown update has a value. */
    private final Map<R, Boolean> shown = new HashMap<>();

    private final S store;
    private final Supplier<S> newIndex;
    private final Writer<S, R> writer;
    /** Answers the same reads as the store. Its values have one more byte, so that deletions can be empty. */
    private S index;

    Overlay(S store, Supplier<S> newIndex, Writer<S, R> writer) {
        this.store = store;
        this.newIndex = newIndex;
        this.writer = writer;
        index = newIndex.get();
    }

    synchronized void show(R address, byte @Nullable [] value) {
        shown.put(address, value != null);
        writer.put(index, address, value == null ? DELETED : Arrays.copyOf(value, value.length + 1));
    }

    synchronized void hide(R address) {
        shown.remove(address);
        if (shown.isEmpty()) {
            index = newIndex.get();
        } else {
            writer.put(index, address, null);
        }
    }

    synchronized long shownValues() {
        return shown.values().stream().filter(hasValue -> hasValue).count();
    }

    /** Each entry comes once. They come in the given order if the store returns its own in that order. */
    synchronized <A> KeyValueIterator<A, byte[]> scan(
            Function<S, KeyValueIterator<A, byte[]>> read, Comparator<A> order) {
        if (shown.isEmpty()) {
            return read.apply(store);
        }
        NavigableMap<A, byte[]> newer = new TreeMap<>(order);
        Cursor.drain(read.apply(index)).forEach(entry -> newer.put(entry.key, entry.value));
        Queue<KeyValue<A, byte[]>> values = new ArrayDeque<>();
        newer.forEach((address, value) -> {
            if (value.length > 0) {
                values.add(KeyValue.pair(address, Arrays.copyOf(value, value.length - 1)));
            }
        });
        KeyValueIterator<A, byte[]> older = Cursor.map(
                read.apply(store),
                (address, value) -> newer.containsKey(address) ? null : KeyValue.pair(address, value));
        return new Cursor<A, byte[]>(
                () -> older.hasNext()
                                && (values.isEmpty() || order.compare(older.peekNextKey(), values.element().key) < 0)
                        ? older.next()
                        : values.poll(),
                older::close);
    }
}
