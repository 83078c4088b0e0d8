package io.ottla.streams.operator;

import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;

/**
 * Delays the stream side of a join with a versioned table.
 *
 * <p>A record waits until the stream time of the buffer is the grace period past it; records leave in time order.
 * One that is already older is joined at once. So is one without a key, which can have no partner.
 */
final class GraceBuffer implements Consumer<Record<Object, Object>> {
    private final OperatorContext context;
    private final Consumer<Record<Object, Object>> join;
    private final KeyValueStore<Bytes, byte[]> store;
    private final ReleasedEntries released;
    private final long graceMs;
    private final Codec keys;
    private final Codec values;
    private long streamTime = -1;
    /** No waiting record is older. Scans start here, so they skip the deletions of released records. */
    private long oldest;

    private int sequence;

    GraceBuffer(
            OperatorContext context,
            Consumer<Record<Object, Object>> join,
            String store,
            long graceMs,
            Codec keys,
            Codec values) {
        this.context = context;
        this.join = join;
        this.store = context.api().getStateStore(store);
        released = new ReleasedEntries(context, this.store);
        this.graceMs = graceMs;
        this.keys = keys;
        this.values = values;
    }

    @Override
    public void accept(Record<Object, Object> record) {
        long time = record.timestamp();
        if (record.key() == null || record.value() == null || time < streamTime - graceMs) {
            join.accept(record);
            return;
        }
        streamTime = Math.max(streamTime, time);
        KeyValue<Bytes, byte[]> added = add(record);
        long due = streamTime - graceMs;
        if (oldest <= due) {
            oldest = Math.min(oldest, time);
            try (var rows = store.range(GraceKey.before(oldest), GraceKey.before(due + 1))) {
                rows.forEachRemaining(this::release);
            }
            oldest = due + 1;
        } else if (time == due) {
            release(added);
        }
    }

    private KeyValue<Bytes, byte[]> add(Record<Object, Object> record) {
        RecordContext source = Objects.requireNonNull(context.task().recordContext());
        byte[] key = Objects.requireNonNull(keys.write(source.headers(), record.key()));
        byte[] value =
                new BufferedUpdate(source, null, null, values.write(source.headers(), record.value()), 0).encode();
        // Sequence numbers start anew after a restart, so one may be taken.
        Bytes slot;
        do {
            slot = GraceKey.encode(record.timestamp(), key, ++sequence & Integer.MAX_VALUE);
        } while (store.putIfAbsent(slot, value) != null);
        return KeyValue.pair(slot, value);
    }

    private void release(KeyValue<Bytes, byte[]> row) {
        if (released.contains(row.key)) {
            return;
        }
        BufferedUpdate held = BufferedUpdate.decode(row.value);
        Headers headers = held.source().headers();
        Object key = keys.read(headers, GraceKey.key(row.key));
        context.task()
                .runWith(held.source(), () -> join.accept(held.toRecord(key, values.read(headers, held.value()))));
        released.add(row.key);
    }
}
