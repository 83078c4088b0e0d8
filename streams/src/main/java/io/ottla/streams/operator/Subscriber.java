package io.ottla.streams.operator;

import io.ottla.streams.operator.Subscription.Instruction;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.apache.kafka.streams.processor.api.Record;
import org.jspecify.annotations.Nullable;

/**
 * The first step of a foreign-key join. For each update of a left row it leaves the old foreign key and subscribes to
 * the new one. An inner join asks for "no partner" only when the row may have had a result.
 */
final class Subscriber implements Consumer<Record<Object, Object>> {
    private final OperatorContext context;
    private final BiFunction<Object, Object, Object> extractor;
    private final boolean left;
    private final boolean versioned;
    private final Codec keys;
    private final Codec foreign;
    private final Codec values;

    Subscriber(
            OperatorContext context,
            ForeignKeyJoin join,
            BiFunction<Object, Object, Object> extractor,
            boolean versioned) {
        this.context = context;
        this.extractor = extractor;
        this.versioned = versioned;
        left = join.left();
        keys = join.leftKeysIn(context);
        foreign = join.rightKeysIn(context);
        values = join.leftValuesIn(context);
    }

    @Override
    public void accept(Record<Object, Object> record) {
        Change change = (Change) record.value();
        if (context.dropUpdate(record, versioned) || (change.old() == null && change.value() == null)) {
            return;
        }
        Object before = foreignKey(record, change.old());
        Object after = foreignKey(record, change.value());
        byte[] hash = Murmur3.hash(values.write(record.headers(), change.value()));
        boolean moved = before != null
                && !Arrays.equals(foreign.write(record.headers(), before), foreign.write(record.headers(), after));
        context.drop(!left && change.value() != null && after == null, "its foreign key is null");
        if (moved) {
            send(record, before, hash, !left && after == null ? Instruction.DELETE_AND_ANSWER : Instruction.DELETE);
        }
        if (left || after != null) {
            send(record, after, hash, left || moved ? Instruction.ANSWER_ALWAYS : Instruction.ANSWER_IF_PRESENT);
        }
    }

    /** Asks for an answer to the current value of a row. Returns false if it has no foreign key. */
    boolean askAgain(Record<Object, Object> cause, @Nullable Object value) {
        Object key = foreignKey(cause, value);
        if (key != null) {
            send(cause, key, Murmur3.hash(values.write(cause.headers(), value)), Instruction.ANSWER_ALWAYS);
        }
        return key != null;
    }

    private @Nullable Object foreignKey(Record<Object, Object> row, @Nullable Object value) {
        return value == null ? null : extractor.apply(row.key(), value);
    }

    private void send(
            Record<Object, Object> row, @Nullable Object foreignKey, byte @Nullable [] hash, Instruction instruction) {
        byte[] key = Objects.requireNonNull(keys.write(row.headers(), row.key()));
        int partition = context.api().taskId().partition();
        context.emit(row, foreignKey, new Subscription(instruction, hash, key, partition).encode(), row.timestamp());
    }
}
