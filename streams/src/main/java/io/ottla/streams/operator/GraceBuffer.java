package io.ottla.streams.operator;

import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.utils.Bytes;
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

    private final long graceMs;
    private final Codec keys;
    private final Codec values;
    private long streamTime = -1;
    private final WaitingRows rows;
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
        KeyValueStore<Bytes, byte[]> bytes = context.api().getStateStore(store);
        rows = new WaitingRows(bytes, new ReleasedEntries(context, bytes));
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
        add(record);
        if (streamTime >= graceMs) {
            rows.releaseBefore(GraceKey.before(streamTime - graceMs + 1), this::release);
        }
    }

    private void add(Record<Object, Object> record) {
        RecordContext source = Objects.requireNonNull(context.task().recordContext());
        byte[] key = Objects.requireNonNull(keys.write(source.headers(), record.key()));
        byte[] value =
                new BufferedUpdate(source, null, null, values.write(source.headers(), record.value()), 0).encode();
        // Sequence numbers start anew after a restart, so one may be taken.
        Bytes slot;
        do {
            slot = GraceKey.encode(record.timestamp(), key, ++sequence & Integer.MAX_VALUE);
        } while (!rows.add(slot, value));
    }

    private void release(Bytes slot, byte[] value) {
        BufferedUpdate held = BufferedUpdate.decode(value);
        Headers headers = held.source().headers();
        Object key = keys.read(headers, GraceKey.key(slot));
        context.task()
                .runWith(held.source(), () -> join.accept(held.toRecord(key, values.read(headers, held.value()))));
    }
}
