package io.ottla.streams.store;

import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.api.ReadOnlyRecord;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.query.FailureReason;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.ReadOnlyRecordIterator;
import org.jspecify.annotations.Nullable;

/** Shows the entries of a store with headers as records (KIP-1356). A session has the time of its end. */
record QueryRecords(KeyValueIterator<?, ?> entries, ValueFormat format)
        implements ReadOnlyRecordIterator<Object, Object> {
    static QueryResult<?> one(Object key, @Nullable Object value, ValueFormat format) {
        if (value != null && format.timestampOf(value) < 0) {
            return QueryResult.forFailure(FailureReason.STORE_EXCEPTION, lacksTimestamp(key));
        }
        return QueryResult.forResult(value == null ? null : recordOf(key, value, format));
    }

    static QueryResult<?> all(KeyValueIterator<?, ?> entries, ValueFormat format) {
        return QueryResult.forResult(new QueryRecords(entries, format));
    }

    private static ReadOnlyRecord<Object, Object> recordOf(Object key, Object value, ValueFormat format) {
        long time = format.hasTimestamp
                ? format.timestampOf(value)
                : ((Windowed<?>) key).window().end();
        if (time < 0) {
            throw new StreamsException(lacksTimestamp(key));
        }
        Record<Object, Object> record = new Record<>(key, format.valueOf(value), time, format.headersOf(value));
        ((RecordHeaders) record.headers()).setReadOnly();
        return record;
    }

    private static String lacksTimestamp(Object key) {
        return "The entry of " + key + " has no timestamp, which a record needs; ask for its value alone";
    }

    @Override
    public boolean hasNext() {
        return entries.hasNext();
    }

    @Override
    public ReadOnlyRecord<Object, Object> next() {
        KeyValue<?, ?> entry = entries.next();
        return recordOf(entry.key, entry.value, format);
    }

    @Override
    public void close() {
        entries.close();
    }
}
