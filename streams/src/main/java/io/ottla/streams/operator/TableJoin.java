package io.ottla.streams.operator;

import java.util.function.Consumer;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.jspecify.annotations.Nullable;

/**
 * One side of a join of two tables by their key.
 *
 * <p>An update of this side is joined with the current row of the other, and has the later of the two timestamps.
 * The result is a deletion if a side that the join needs is missing. Nothing is emitted if there was no result before.
 */
public record TableJoin(ValueJoiner<Object, Object, Object> joiner, boolean needsOwn, boolean needsOther) {
    /** The other side of the same join. */
    public TableJoin reversed() {
        return new TableJoin((own, other) -> joiner.apply(other, own), needsOther, needsOwn);
    }

    private @Nullable Object join(@Nullable Object own, @Nullable Object other) {
        return (own == null && (needsOwn || other == null)) || (other == null && needsOther)
                ? null
                : joiner.apply(own, other);
    }

    /** Reads the result without a store, by joining at each look-up. */
    public TableReader rows(TableReader own, TableReader other) {
        return (key, time) -> {
            var first = own.get(key);
            var second = other.get(key);
            return ValueAndTimestamp.make(
                    join(TableReader.value(first), TableReader.value(second)),
                    TableReader.later(first, TableReader.later(second, -1)));
        };
    }

    /** Handles the updates of this side in one task; the lookup reads the other side. */
    public Consumer<Record<Object, Object>> open(
            OperatorContext context, Lookup lookup, boolean versioned, boolean sendOld) {
        TableReader others = lookup.open(context);
        return record -> {
            Change change = (Change) record.value();
            if (context.dropUpdate(record, versioned)) {
                return;
            }
            var row = others.get(record.key());
            if (row == null && (needsOther || (change.value() == null && change.old() == null))) {
                return;
            }
            context.emit(
                    record,
                    record.key(),
                    new Change(
                            join(change.value(), TableReader.value(row)),
                            sendOld ? join(change.old(), TableReader.value(row)) : null,
                            change.latest()),
                    TableReader.later(row, record.timestamp()));
        };
    }
}
