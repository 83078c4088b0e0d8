package io.ottla.streams.operator;

import io.ottla.streams.store.StoreSuppliers;
import io.ottla.streams.store.TypedStoreBuilder;
import io.ottla.streams.store.ValueFormat;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.ValueJoinerWithKey;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.HeadersBytesStoreSupplier;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;
import org.apache.kafka.streams.state.WindowStore;
import org.jspecify.annotations.Nullable;

/**
 * A windowed join of two streams. An inner join has no shared store.
 *
 * <p>Each record meets the stored records of the other side within its window, and is then stored itself.
 * On an outer side, one without a partner waits in the shared store and is emitted alone when its window closes.
 */
public record StreamJoin(
        ValueJoinerWithKey<Object, Object, Object, Object> joiner,
        JoinWindows windows,
        @Nullable String sharedStore,
        @Nullable Serde<?> keys,
        @Nullable Serde<?> lefts,
        @Nullable Serde<?> rights) {
    /** How far after a record of this side its partners can be, in milliseconds. */
    long reach(boolean left) {
        return left ? windows.afterMs : windows.beforeMs;
    }

    Object join(boolean left, @Nullable Object key, @Nullable Object own, @Nullable Object other) {
        return left ? joiner.apply(key, own, other) : joiner.apply(key, other, own);
    }

    /** The builder for the store of one side. Headers stay with the values wherever the byte store can keep them. */
    public static StoreBuilder<?> store(
            WindowBytesStoreSupplier supplier, @Nullable Serde<?> keys, @Nullable Serde<?> values) {
        return supplier instanceof HeadersBytesStoreSupplier || StoreSuppliers.onHeap(supplier)
                ? TypedStoreBuilder.windowWithHeaders(supplier, keys, values)
                : TypedStoreBuilder.loggingHeaders(TypedStoreBuilder.window(supplier, keys, values));
    }

    /** The step that passes a record on and then stores it. */
    public static Operator remember(String name, long retentionMs) {
        return context -> {
            WindowStore<Object, Object> store = context.api().getStateStore(name);
            ValueFormat format = ValueFormat.of(store);
            StoreClock clock = StoreClock.ofJoin(context, store, retentionMs);
            return record -> {
                context.forward(record);
                if (record.key() != null) {
                    long time = record.timestamp();
                    // A null value stores nothing, and advances only the time of a store in memory.
                    if (record.value() != null || !store.persistent()) {
                        clock.advance(time);
                    }
                    store.put(record.key(), format.wrap(record.value(), time, record.headers()), time);
                }
            };
        };
    }

    /** The step that finds the partners for the records of one side. */
    public Operator side(boolean left, boolean outer, String otherStore) {
        return context -> new Side(context, this, left, outer, otherStore);
    }

    private static final class Side implements Consumer<Record<Object, Object>> {
        private final OperatorContext context;
        private final StreamJoin join;
        private final boolean left;
        private final boolean outer;
        private final WindowStore<Object, Object> others;
        private final ValueFormat format;
        private final @Nullable OuterJoinBuffer waiting;

        Side(OperatorContext context, StreamJoin join, boolean left, boolean outer, String otherStore) {
            this.context = context;
            this.join = join;
            this.left = left;
            this.outer = outer;
            others = context.api().getStateStore(otherStore);
            format = ValueFormat.of(others);
            waiting = join.sharedStore == null
                    ? null
                    : context.task().shared(join.sharedStore, () -> new OuterJoinBuffer(context, join));
        }

        @Override
        public void accept(Record<Object, Object> record) {
            long time = record.timestamp();
            if (waiting != null) {
                waiting.streamTime = Math.max(waiting.streamTime, time);
            }
            if (outer && record.key() == null && record.value() != null) {
                context.emit(record, join.join(left, null, record.value(), null));
                return;
            }
            if (context.drop(record.key() == null || record.value() == null, "its key or value is null")) {
                return;
            }
            if (waiting != null && time == waiting.streamTime) {
                waiting.emitExpired(context, record, left);
            }
            long until = Math.max(0, time + join.reach(left));
            if (emitPairs(record, Math.max(0, time - join.reach(!left)), until) || !outer) {
                return;
            }
            if (waiting == null || until < waiting.streamTime) {
                context.emit(record, join.join(left, record.key(), record.value(), null));
            } else {
                waiting.add(record, left);
            }
        }

        /** Returns whether the record had a partner. */
        private boolean emitPairs(Record<Object, Object> record, long from, long until) {
            try (var found = others.fetch(record.key(), from, until)) {
                boolean any = found.hasNext();
                while (found.hasNext()) {
                    var other = found.next();
                    if (waiting != null) {
                        waiting.remove(other.key, !left, record);
                    }
                    Object joined = join.join(left, record.key(), record.value(), format.valueOf(other.value));
                    context.emit(record, record.key(), joined, Math.max(record.timestamp(), other.key));
                }
                return any;
            }
        }
    }
}
