package io.ottla.streams.operator;

import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.kstream.KeyValueMapper;
import org.apache.kafka.streams.processor.api.Record;
import org.jspecify.annotations.Nullable;

/** The operators that produce tables without windows. */
public final class TableOperators {
    private TableOperators() {}

    /** Makes each record the row of its key; a null value deletes. A record without a key is dropped. */
    public static Consumer<Record<Object, Object>> source(TableWriter out) {
        return record -> {
            if (!out.context.drop(record.key() == null, "its key is null")) {
                out.put(
                        record,
                        record.value(),
                        out.sendOld ? TableReader.value(out.rows.get(record.key())) : null,
                        record.timestamp(),
                        true);
            }
        };
    }

    /** Adds each record to the aggregate of its key, which takes the later timestamp. Nulls are dropped. */
    public static Consumer<Record<Object, Object>> aggregate(TableWriter out, Fold fold) {
        return record -> {
            if (out.context.drop(record.key() == null || record.value() == null, "its key or value is null")) {
                return;
            }
            var row = out.rows.get(record.key());
            Object old = fold.orInitial(TableReader.value(row));
            out.put(record, fold.add(record, old), old, TableReader.later(row, record.timestamp()), true);
        };
    }

    /** Subtracts the old value of an update from the aggregate of its group, and then adds the new one. */
    public static Consumer<Record<Object, Object>> aggregateChanges(TableWriter out, Fold add, Fold subtract) {
        return record -> {
            Change change = (Change) record.value();
            var row = out.rows.get(record.key());
            Object sum = TableReader.value(row);
            if (change.old() != null && sum != null) {
                sum = subtract.adder().apply(record.key(), change.old(), sum);
            }
            if (change.value() != null) {
                sum = add.adder().apply(record.key(), change.value(), add.orInitial(sum));
            }
            out.put(record, sum, TableReader.value(row), TableReader.later(row, record.timestamp()), true);
        };
    }
    /** Applies a function to both sides of each update; a filter skips updates from nothing to nothing. */
    public static Consumer<Record<Object, Object>> derive(
            TableWriter out, BiFunction<Object, Object, Object> function, boolean skipEmpty) {
        return record -> {
            Change change = (Change) record.value();
            Object value = function.apply(record.key(), change.value());
            Object old = null;
            if (out.sendOld) {
                old = out.store == null
                        ? function.apply(record.key(), change.old())
                        : TableReader.value(out.rows.get(record.key()));
                if (skipEmpty && value == null && old == null) {
                    return;
                }
            }
            out.put(record, value, old, record.timestamp(), change.latest());
        };
    }

    /** Stores and forwards the updates from both sides of a table join as they are. */
    public static Consumer<Record<Object, Object>> merge(TableWriter out) {
        return record -> {
            Change change = (Change) record.value();
            out.put(record, change.value(), change.old(), record.timestamp(), change.latest());
        };
    }

    /** Gives updates their group's key. An update within one group is one record, or two for readers of Kafka 3.4 and older. */
    public static Operator regroup(KeyValueMapper<Object, Object, KeyValue<Object, Object>> mapper, boolean versioned) {
        return context -> regroup(
                context,
                mapper,
                versioned,
                String.valueOf(context.api().appConfigs().get("upgrade.from")).matches("2[.][4-8]|3[.][0-4]"));
    }

    private static Consumer<Record<Object, Object>> regroup(
            OperatorContext context,
            KeyValueMapper<Object, Object, KeyValue<Object, Object>> mapper,
            boolean versioned,
            boolean split) {
        return record -> {
            Change change = (Change) record.value();
            if (versioned && !change.latest()) {
                return;
            }
            var added = pair(mapper, record.key(), change.value());
            var removed = pair(mapper, record.key(), change.old());
            boolean same = !split && added != null && removed != null && added.key.equals(removed.key);
            if (removed != null && !same) {
                context.emit(record, removed.key, new Change(null, removed.value, true), record.timestamp());
            }
            if (added != null) {
                context.emit(
                        record,
                        added.key,
                        new Change(added.value, removed != null && same ? removed.value : null, true),
                        record.timestamp());
            }
        };
    }

    private static @Nullable KeyValue<Object, Object> pair(
            KeyValueMapper<Object, Object, KeyValue<Object, Object>> mapper, Object key, @Nullable Object value) {
        KeyValue<Object, Object> pair = value == null ? null : mapper.apply(key, value);
        return pair == null || pair.key == null || pair.value == null ? null : pair;
    }
}
