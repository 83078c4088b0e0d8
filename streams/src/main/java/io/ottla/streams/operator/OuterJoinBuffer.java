package io.ottla.streams.operator;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;

/** The records of a left or outer join that have no partner yet, in {@link UnmatchedFormat}. */
final class OuterJoinBuffer {
    long streamTime = -1;
    private static final int SIDES = 2;
    private static final long UNKNOWN = Long.MAX_VALUE;
    /** The next scan waits for the window of this timestamp to close. */
    private long awaited = UNKNOWN;

    /** No entry is older. Scans start here, so they skip the deletions of emitted records. */
    private long oldest;

    private long nextEmit;
    private final long interval;
    private final StreamJoin join;
    private final KeyValueStore<Bytes, byte[]> store;
    private final ReleasedEntries released;
    private final Codec keys;
    private final Codec lefts;
    private final Codec rights;

    OuterJoinBuffer(OperatorContext context, StreamJoin join) {
        this.join = join;
        store = context.api().getStateStore(join.sharedStore());
        released = new ReleasedEntries(context, store);
        String topic = join.sharedStore() + "-changelog";
        keys = context.keys(join.keys(), topic);
        lefts = context.values(join.lefts(), topic);
        rights = context.values(join.rights(), topic);
        interval = context.emitInterval("outer.join.spurious.results.fix");
    }

    private Bytes key(long time, boolean left, Record<Object, Object> record) {
        return UnmatchedFormat.key(time, left, keys.write(record.headers(), record.key()));
    }

    void add(Record<Object, Object> record, boolean left) {
        Bytes key = key(record.timestamp(), left, record);

        byte[] value = Objects.requireNonNull((left ? lefts : rights).write(record.headers(), record.value()));
        released.deleteNow(key);
        store.put(key, UnmatchedFormat.plus(store.get(key), left, value));
        oldest = Math.min(oldest, record.timestamp());
        awaited = Math.min(awaited, record.timestamp());
    }

    void remove(long time, boolean left, Record<Object, Object> record) {
        Bytes bytes = key(time, left, record);
        if (!released.contains(bytes) && store.get(bytes) != null) {
            store.put(bytes, null);
        }
    }
    /** Emits the records whose window has closed, at the same moments as Kafka Streams. */
    void emitExpired(OperatorContext context, Record<Object, Object> cause, boolean causeIsLeft) {
        long closeTime = streamTime - join.windows().gracePeriodMs();
        long now = context.api().currentSystemTimeMs();
        if (now < nextEmit || (awaited != UNKNOWN && awaited + join.reach(causeIsLeft) >= closeTime)) {
            return;
        }
        nextEmit = now + interval;
        awaited = UNKNOWN;
        Set<Boolean> openSides = new HashSet<>();
        try (var rows = store.range(UnmatchedFormat.before(oldest), UnmatchedFormat.END)) {
            while (rows.hasNext()) {
                var row = rows.next();
                if (released.contains(row.key)) {
                    continue;
                }
                long time = UnmatchedFormat.timeOf(row.key);
                boolean left = UnmatchedFormat.isLeft(row.key);
                awaited = time;
                if (openSides.isEmpty()) {
                    oldest = time;
                } else if (openSides.size() == SIDES) {
                    return;
                }
                if (time + join.reach(left) < closeTime) {
                    emit(context, cause, row);
                } else if (openSides.add(left) && openSides.size() == SIDES && UnmatchedFormat.count(row.value) > 1) {
                    return;
                }
            }
        }
    }

    private void emit(OperatorContext context, Record<Object, Object> cause, KeyValue<Bytes, byte[]> row) {
        boolean left = UnmatchedFormat.isLeft(row.key);
        Object key = keys.read(cause.headers(), UnmatchedFormat.recordKey(row.key));
        for (byte[] value : UnmatchedFormat.values(row.value)) {
            Object own = (left ? lefts : rights).read(cause.headers(), value);
            context.emit(cause, key, join.join(left, key, own, null), UnmatchedFormat.timeOf(row.key));
        }
        released.add(row.key);
    }
}
