package io.ottla.streams.store;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.jspecify.annotations.Nullable;

/** A read-only view of the local partitions of a store. It looks them up for each read, because tasks move. */
abstract class PartitionsView<S, V> {
    final Supplier<List<S>> partitions;
    final ValueFormat shown;
    private final UnaryOperator<S> isolated;

    PartitionsView(Supplier<List<S>> partitions, ValueFormat shown, UnaryOperator<S> isolated) {
        this.isolated = isolated;
        this.partitions = partitions;
        this.shown = shown;
    }

    @Nullable
    V first(Function<S, V> read) {
        for (S store : partitions.get()) {
            V value = read.apply(isolated.apply(store));
            if (value != null) {
                return presented(store, value);
            }
        }
        return null;
    }

    <A> KeyValueIterator<A, V> each(Function<S, KeyValueIterator<A, V>> read) {
        return Cursor.<S, A, V>concat(
                partitions.get().iterator(),
                store -> Cursor.map(
                        read.apply(isolated.apply(store)),
                        (key, value) -> KeyValue.pair(key, presented(store, value))));
    }

    long sum(ToLongFunction<S> read) {
        return partitions.get().stream().map(isolated).mapToLong(read).sum();
    }

    @SuppressWarnings("unchecked") // V is the type that the shown format wraps values in.
    private @Nullable V presented(S store, V value) {
        return (V) ValueFormat.of(store).rewrap(value, shown);
    }
}
