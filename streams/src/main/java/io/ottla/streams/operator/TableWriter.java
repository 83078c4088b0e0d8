package io.ottla.streams.operator;

import io.ottla.streams.store.CachedStore;
import io.ottla.streams.store.ExpiryHold;
import io.ottla.streams.store.ValueFormat;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.jspecify.annotations.Nullable;

/** Stores the updates of a table and forwards them, at once or when they leave the cache. */
public final class TableWriter {
    final OperatorContext context;
    final @Nullable StateStore store;
    final ValueFormat format;
    final TableReader rows;
    final ExpiryHold hold;
    final boolean sendOld;
    private final boolean cached;

    /** Without a name the table has no store. A table of final results does not listen to its cache. */
    @SuppressWarnings("unchecked") // The DSL has built the store for this operator.
    public TableWriter(OperatorContext context, @Nullable String name, boolean sendOld, boolean emitsUpdates) {
        this.context = context;
        this.sendOld = sendOld;
        store = name == null ? null : context.api().<StateStore>getStateStore(name);
        format = ValueFormat.of(store);
        hold = ExpiryHold.on(store);
        rows = store == null ? (key, time) -> null : TableReader.of(store);
        cached = emitsUpdates
                && store instanceof CachedStore
                && ((CachedStore<Object, Object>) store).setFlushListener(this::flushed, sendOld);
    }

    private void flushed(Object key, @Nullable Object value, @Nullable Object old, long time) {
        long at = store instanceof SessionStore
                ? ((Windowed<?>) key).window().end()
                : value == null ? time : format.timestampOf(value);
        Change change = new Change(format.valueOf(value), format.valueOf(old), true);
        context.forward(new Record<>(key, change, Math.max(0, hold.timeOfUpdate(at, time)), flushedHeaders(value)));
    }

    /** An update from a session store with headers carries the stored ones, as in Kafka. */
    private @Nullable Headers flushedHeaders(@Nullable Object value) {
        if (format == ValueFormat.SESSION_HEADERS) {
            return value == null ? null : format.headersOf(value);
        }
        RecordContext source = context.task().recordContext();
        return source == null ? null : source.headers();
    }

    @SuppressWarnings("unchecked") // The DSL has built the store for this operator.
    void put(Record<Object, Object> cause, @Nullable Object value, @Nullable Object old, long time, boolean latest) {
        boolean newest = latest || store != null;
        if (store instanceof VersionedKeyValueStore) {
            long validTo = ((VersionedKeyValueStore<Object, Object>) store).put(cause.key(), value, time);
            if (validTo == VersionedKeyValueStore.PUT_RETURN_CODE_NOT_PUT) {
                return;
            }
            newest = validTo == VersionedKeyValueStore.PUT_RETURN_CODE_VALID_TO_UNDEFINED;
        } else if (store != null) {
            ((KeyValueStore<Object, Object>) store).put(cause.key(), format.wrap(value, time, null));
        }
        announce(cause, cause.key(), value, old, time, newest);
    }

    void announce(
            Record<Object, Object> cause,
            Object key,
            @Nullable Object value,
            @Nullable Object old,
            long time,
            boolean latest) {
        if (!cached) {
            context.emit(
                    cause,
                    key,
                    new Change(value, sendOld ? old : null, latest),
                    hold.timeOfUpdate(time, cause.timestamp()));
        }
    }
}
