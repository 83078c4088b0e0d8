package io.ottla.streams.operator;

import io.ottla.streams.store.GlobalRows;
import io.ottla.streams.store.ValueFormat;
import org.apache.kafka.streams.kstream.Window;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.apache.kafka.streams.state.WindowStore;
import org.jspecify.annotations.Nullable;

/** Reads the rows of a table. Only versioned tables use the time. */
public interface TableReader {
    /** The time that asks for the newest version. */
    long LATEST = Long.MAX_VALUE;

    /** The row of a key as of a time, or null. */
    @Nullable
    ValueAndTimestamp<Object> get(Object key, long time);

    /** The newest row of a key, or null. */
    default @Nullable ValueAndTimestamp<Object> get(Object key) {
        return get(key, LATEST);
    }

    /** The value of a row, or null. */
    static @Nullable Object value(@Nullable ValueAndTimestamp<Object> row) {
        return row == null ? null : row.value();
    }

    /** The later of a time and the timestamp of a row. */
    static long later(@Nullable ValueAndTimestamp<Object> row, long time) {
        return row == null ? time : Math.max(time, row.timestamp());
    }

    /** Value and timestamp of an object in this format. */
    @SuppressWarnings("unchecked") // That is the type of the timestamped format.
    static @Nullable ValueAndTimestamp<Object> stamped(ValueFormat format, @Nullable Object row) {
        return (ValueAndTimestamp<Object>) format.rewrap(row, ValueFormat.TIMESTAMPED);
    }

    /** Reads a global table. The deserialization handler decides about a row that cannot be read. */
    static TableReader ofGlobal(OperatorContext context, String name) {
        StateStore store = context.api().getStateStore(name);
        ValueFormat format = ValueFormat.of(store);
        return (key, time) -> stamped(
                format,
                GlobalRows.get(store, key, (row, cause) -> context.task().unreadableRow(context.node(), row, cause)));
    }

    /** Reads a store of any built-in kind. */
    @SuppressWarnings("unchecked") // The DSL has built the store for this table.
    static TableReader of(StateStore store) {
        if (store instanceof VersionedKeyValueStore) {
            var versions = (VersionedKeyValueStore<Object, Object>) store;
            return (key, time) -> {
                var row = time == LATEST ? versions.get(key) : versions.get(key, time);
                return row == null ? null : ValueAndTimestamp.make(row.value(), row.timestamp());
            };
        }
        ValueFormat format = ValueFormat.of(store);
        if (store instanceof WindowStore) {
            var windows = (WindowStore<Object, Object>) store;
            return (key, time) -> stamped(
                    format,
                    windows.fetch(
                            ((Windowed<?>) key).key(),
                            ((Windowed<?>) key).window().start()));
        }
        if (store instanceof SessionStore) {
            var sessions = (SessionStore<Object, Object>) store;
            return (key, time) -> {
                Window window = ((Windowed<?>) key).window();
                Object row = sessions.fetchSession(((Windowed<?>) key).key(), window.start(), window.end());
                return ValueAndTimestamp.make(format.valueOf(row), window.end());
            };
        }
        var rows = (KeyValueStore<Object, Object>) store;
        return (key, time) -> stamped(format, rows.get(key));
    }
}
