package io.ottla.streams.operator;

import io.ottla.streams.task.Origin;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.api.Record;
import org.jspecify.annotations.Nullable;

/** Keys that need one more step before the next commit, unless a later record settles them. It runs with clean caches. */
final class Unsettled {
    /** With this many keys the task commits early. */
    private static final int MAX_KEYS = 10_000;

    private record Owed(
            Record<Object, Object> cause, @Nullable RecordContext source, Consumer<Record<Object, Object>> step) {}

    private final Map<Bytes, Owed> owed = new LinkedHashMap<>();
    private final OperatorContext context;
    private final Codec keys;

    Unsettled(OperatorContext context, Codec keys) {
        this.context = context;
        this.keys = keys;
        context.beforeCommit(this::settle);
    }

    /** The step gets the record without its value. It replaces an earlier one for the same key. */
    void add(Record<Object, Object> record, Consumer<Record<Object, Object>> step) {
        RecordContext source = context.task().recordContext();
        owed.put(
                rawKey(record),
                new Owed(record.withValue(null), source == null ? null : Origin.withoutBytes(source), step));
        if (owed.size() >= MAX_KEYS) {
            context.api().commit();
        }
    }

    void remove(Record<Object, Object> record) {
        if (!owed.isEmpty()) {
            owed.remove(rawKey(record));
        }
    }

    private Bytes rawKey(Record<Object, Object> record) {
        return Bytes.wrap(keys.write(new RecordHeaders(record.headers()), record.key()));
    }

    private boolean settle() {
        if (owed.isEmpty()) {
            return false;
        }
        List<Owed> due = List.copyOf(owed.values());
        owed.clear();
        due.forEach(entry ->
                context.task().runWith(entry.source(), () -> entry.step().accept(entry.cause())));
        return true;
    }
}
