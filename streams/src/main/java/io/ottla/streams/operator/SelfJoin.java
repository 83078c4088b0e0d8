package io.ottla.streams.operator;

import io.ottla.streams.store.ValueFormat;
import java.util.function.Consumer;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.WindowStore;

/**
 * Joins a stream with itself from one store, which does not hold the current record yet.
 *
 * <p>A record meets its partners first as the left side and then as the right one. It meets itself once.
 */
public final class SelfJoin implements Consumer<Record<Object, Object>> {
    private final OperatorContext context;
    private final StreamJoin join;
    private final WindowStore<Object, Object> store;
    private final ValueFormat format;
    private long streamTime = -1;

    /** Opens the join on the store of its one side. */
    public SelfJoin(OperatorContext context, StreamJoin join, String storeName) {
        this.context = context;
        this.join = join;
        store = context.api().getStateStore(storeName);
        format = ValueFormat.of(store);
    }

    @Override
    public void accept(Record<Object, Object> record) {
        if (context.drop(record.key() == null || record.value() == null, "its key or value is null")) {
            return;
        }
        long time = record.timestamp();
        streamTime = Math.max(streamTime, time);
        pair(record, true, time - join.reach(false), time + join.reach(true));
        // As the right side, the record meets its partners in time order, itself among them.
        long from = time - join.reach(true);
        long to = time + join.reach(false);
        pair(record, false, from, Math.min(time, to));
        if (streamTime - time + 1 < join.windows().size() + join.windows().gracePeriodMs()) {
            context.emit(record, join.join(true, record.key(), record.value(), record.value()));
        }
        pair(record, false, Math.max(time + 1, from), to);
    }

    private void pair(Record<Object, Object> record, boolean left, long from, long to) {
        if (from > to) {
            return;
        }
        try (var found = store.fetch(record.key(), Math.max(0, from), Math.max(0, to))) {
            found.forEachRemaining(other -> context.emit(
                    record,
                    record.key(),
                    join.join(left, record.key(), record.value(), format.valueOf(other.value)),
                    Math.max(record.timestamp(), other.key)));
        }
    }
}
