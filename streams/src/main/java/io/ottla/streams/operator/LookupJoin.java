package io.ottla.streams.operator;

import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.KeyValueMapper;
import org.apache.kafka.streams.kstream.ValueJoinerWithStreamAndMappedKey;
import org.apache.kafka.streams.processor.api.Record;
import org.jspecify.annotations.Nullable;

/**
 * Joins a stream with a table or a global table.
 *
 * <p>Each record looks up one row, in a versioned table as of its own timestamp. Without a row only a left join emits.
 * A record without a value is dropped, and in an inner join also one without a key.
 */
public record LookupJoin(
        Lookup table,
        KeyValueMapper<Object, Object, Object> selector,
        ValueJoinerWithStreamAndMappedKey<Object, Object, Object, Object, Object> joiner,
        boolean left)
        implements Operator {
    @Override
    public Consumer<Record<Object, Object>> open(OperatorContext context) {
        TableReader rows = table.open(context);
        return record -> {
            if (context.drop(record.value() == null, "its value is null")) {
                return;
            }
            Object key = selector.apply(record.key(), record.value());
            if (context.drop(key == null && !left, "its key is null")) {
                return;
            }
            Object other = key == null ? null : TableReader.value(rows.get(key, record.timestamp()));
            if (left || other != null) {
                context.emit(record, joiner.apply(record.key(), key, record.value(), other));
            }
        };
    }
    /** Holds records in a store until stream time has passed them by the grace period. */
    public Operator delayed(
            String step, String name, long grace, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde) {
        return context -> new GraceBuffer(
                context,
                open(context),
                name,
                grace,
                Codec.of(keySerde, context.api()::keySerde, step),
                Codec.of(valueSerde, context.api()::valueSerde, step));
    }
}
