package io.ottla.streams.store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.function.Function;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.WindowStoreIterator;
import org.jspecify.annotations.Nullable;

/** A store iterator over a source that returns null at its end. */
public class Cursor<K, V> implements KeyValueIterator<K, V> {
    /** Yields the next entry, or null. */
    interface Source<K, V> {
        @Nullable
        KeyValue<K, V> next();
    }

    /** Converts an entry, or drops it by returning null. */
    public interface Step<A, B, K, V> {
        @Nullable
        KeyValue<K, V> apply(A key, B value);
    }

    private @Nullable KeyValue<K, V> ahead;
    private boolean ended;
    private final Source<K, V> source;
    private final Runnable release;

    Cursor(Source<K, V> source, Runnable release) {
        this.source = source;
        this.release = release;
    }

    static <K, V> KeyValueIterator<K, V> of(Iterator<KeyValue<K, V>> entries) {
        return new Cursor<K, V>(() -> entries.hasNext() ? entries.next() : null, () -> {});
    }

    static <K, V> KeyValueIterator<K, V> empty() {
        return new Cursor<K, V>(() -> null, () -> {});
    }

    /** Converts entries as they are read. Closing the result closes the source. */
    public static <A, B, K, V> KeyValueIterator<K, V> map(KeyValueIterator<A, B> entries, Step<A, B, K, V> step) {
        return new Cursor<K, V>(
                () -> {
                    while (entries.hasNext()) {
                        KeyValue<A, B> entry = entries.next();
                        KeyValue<K, V> result = step.apply(entry.key, entry.value);
                        if (result != null) {
                            return result;
                        }
                    }
                    return null;
                },
                entries::close);
    }

    /** Opens the parts one after another. */
    static <P, K, V> KeyValueIterator<K, V> concat(Iterator<P> parts, Function<P, KeyValueIterator<K, V>> open) {
        ArrayDeque<KeyValueIterator<K, V>> current = new ArrayDeque<>(1);
        current.add(empty());
        return new Cursor<K, V>(
                () -> {
                    while (!current.element().hasNext()) {
                        if (!parts.hasNext()) {
                            return null;
                        }
                        current.add(open.apply(parts.next()));
                        current.remove().close();
                    }
                    return current.element().next();
                },
                () -> current.element().close());
    }

    static <K, V> List<KeyValue<K, V>> drain(KeyValueIterator<K, V> entries) {
        try (entries) {
            List<KeyValue<K, V>> all = new ArrayList<>();
            entries.forEachRemaining(all::add);
            return all;
        }
    }

    /** The entries as the iterator type that window stores return. */
    public static <V> WindowStoreIterator<V> byTime(KeyValueIterator<Long, V> entries) {
        return new ByTime<>(entries);
    }

    @Override
    public boolean hasNext() {
        if (ahead == null && !ended) {
            ahead = source.next();
            ended = ahead == null;
        }
        return ahead != null;
    }

    @Override
    public KeyValue<K, V> next() {
        KeyValue<K, V> entry = peek();
        ahead = null;
        return entry;
    }

    @Override
    public K peekNextKey() {
        return peek().key;
    }

    private KeyValue<K, V> peek() {
        if (!hasNext()) {
            throw new NoSuchElementException();
        }
        return Objects.requireNonNull(ahead);
    }

    @Override
    public void close() {
        ended = true;
        ahead = null;
        release.run();
    }

    private static final class ByTime<V> extends Cursor<Long, V> implements WindowStoreIterator<V> {
        ByTime(KeyValueIterator<Long, V> entries) {
            super(() -> entries.hasNext() ? entries.next() : null, entries::close);
        }
    }
}
