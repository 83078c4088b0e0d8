package io.ottla.streams.store;

import java.util.Comparator;
import java.util.List;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.Window;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.StateSerdes;
import org.jspecify.annotations.Nullable;

/** Reads a built-in store by serialized keys, so that a remote caller's bytes never reach the application's deserializers. */
public final class StoreReader {
    private final TypedStore<?, ?> store;
    private final StateSerdes<?, ?> serdes;

    /** A serialized entry. A deletion has no value. The timestamp is -1 if the store keeps none. */
    public record Row(
            Bytes key, @Nullable Window window, @Nullable Bytes value, long timestamp) {}

    /** Throws UnsupportedOperationException for a custom store, and InvalidStateStoreException for a closed one. */
    public StoreReader(StateStore store) {
        if (!(store instanceof TypedStore<?, ?> typed)) {
            throw new UnsupportedOperationException("Store " + store.name() + " is of a custom type; query it in code");
        }
        this.store = typed;
        serdes = typed.serdes();
    }

    /** The serdes of the store. */
    public StateSerdes<?, ?> serdes() {
        return serdes;
    }

    /** The entries within these inclusive bounds. A null key is no bound. Key-value stores ignore the times. */
    public KeyValueIterator<Bytes, Row> read(@Nullable Bytes from, @Nullable Bytes to, long sinceMs, long untilMs) {
        if (store instanceof TypedWindowStore<?, ?> windows) {
            return windowed(
                    windows, windows.scan(bytes -> bytes.fetch(from, to, sinceMs, untilMs), TypedWindowStore.FORWARD));
        }
        if (store instanceof TypedSessionStore<?, ?> sessions) {
            return windowed(
                    sessions,
                    sessions.scan(bytes -> bytes.findSessions(from, to, sinceMs, untilMs), TypedSessionStore.FORWARD));
        }
        if (store instanceof TypedKeyValueStore<?, ?> table) {
            if (from != null && from.equals(to)) {
                return one(from, table.lookUpBytes(from), table.format);
            }
            return Cursor.map(
                    table.scan(bytes -> bytes.range(from, to), Comparator.<Bytes>naturalOrder()),
                    (key, value) -> row(key, null, value, table.stored));
        }
        if (store instanceof TypedVersionedStore<?, ?> versions && from != null && from.equals(to)) {
            return one(from, versions.inner.get(from, untilMs), ValueFormat.TIMESTAMPED);
        }
        throw new UnsupportedOperationException("Store " + store.name() + " has no ranges; ask for one key");
    }

    /** Decodes a record of the store's changelog. This also works after the store has closed. */
    public Row change(byte[] key, byte @Nullable [] value, long timestamp) {
        if (store instanceof TypedWindowStore<?, ?> windows) {
            Slots.Slot slot = ChangelogKeys.window(key);
            Window window = ByteWindowStore.windowed(slot.key(), slot.time(), windows.shape.windowSize())
                    .window();
            return new Row(slot.key(), window, wrap(value), timestamp);
        }
        if (store instanceof TypedSessionStore<?, ?>) {
            Slots.Slot slot = ChangelogKeys.session(key);
            return new Row(slot.key(), new SessionWindow(slot.second(), slot.time()), wrap(value), timestamp);
        }
        return new Row(Bytes.wrap(key), null, wrap(value), timestamp);
    }

    private static KeyValueIterator<Bytes, Row> windowed(
            CachingStore<?, ?, ?, ?, ?> source, KeyValueIterator<Windowed<Bytes>, byte[]> entries) {
        return Cursor.map(entries, (key, value) -> row(key.key(), key.window(), value, source.stored));
    }

    private static KeyValueIterator<Bytes, Row> one(Bytes key, byte @Nullable [] value, ValueFormat format) {
        return value == null
                ? Cursor.empty()
                : Cursor.of(List.of(row(key, null, value, format)).iterator());
    }

    private static KeyValue<Bytes, Row> row(Bytes key, @Nullable Window window, byte[] value, ValueFormat format) {
        return KeyValue.pair(key, new Row(key, window, wrap(format.value(value)), format.timestamp(value)));
    }

    private static @Nullable Bytes wrap(byte @Nullable [] value) {
        return value == null ? null : Bytes.wrap(value);
    }
}
