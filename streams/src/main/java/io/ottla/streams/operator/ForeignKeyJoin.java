package io.ottla.streams.operator;

import io.ottla.streams.operator.Subscription.Instruction;
import io.ottla.streams.store.CachedStore;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.ValueJoiner;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.jspecify.annotations.Nullable;

/**
 * The five steps of a foreign-key join, whose messages are described in {@link Subscription}.
 *
 * <p>A left row subscribes to the right row of its foreign key. The right side stores the subscription, and answers it
 * at once and at each change of its row. The left side joins the answer with its row.
 */
public record ForeignKeyJoin(
        String requests,
        String responses,
        String store,
        boolean left,
        @Nullable Serde<?> leftKeys,
        @Nullable Serde<?> leftValues,
        @Nullable Serde<?> rightKeys,
        @Nullable Serde<?> rightValues) {
    /** An encoded answer and the partition of its subscriber, if known. */
    public record Answer(Bytes bytes, @Nullable Integer partition) {}

    Codec leftKeysIn(OperatorContext context) {
        return context.keys(leftKeys, requests + "-pk");
    }

    Codec leftValuesIn(OperatorContext context) {
        return context.values(leftValues, requests + "-vh");
    }

    Codec rightKeysIn(OperatorContext context) {
        return context.keys(rightKeys, requests + "-fk");
    }

    Codec rightValuesIn(OperatorContext context) {
        return context.values(rightValues, responses);
    }

    /** The first and the last step read the same table, so they are in the same task. */
    Subscriber subscriberIn(OperatorContext context) {
        return sibling(context, requests, Subscriber.class);
    }

    private static <T> T sibling(OperatorContext context, String name, Class<T> type) {
        return type.cast(context.task().<Object>shared(name, () -> {
            throw new IllegalStateException("The step that writes to " + name + " is not in this task");
        }));
    }

    /** Turns updates of the left table into subscriptions. */
    public Operator subscribe(BiFunction<Object, Object, Object> extractor, boolean versioned) {
        return context -> context.task().shared(requests, () -> new Subscriber(context, this, extractor, versioned));
    }

    /** Stores or deletes a subscription, and passes it on. */
    public Operator receive() {
        return context -> {
            KeyValueStore<Bytes, ValueAndTimestamp<byte[]>> subscribers =
                    context.api().getStateStore(store);
            Codec foreign = rightKeysIn(context);
            return record -> {
                byte[] bytes = (byte[]) record.value();
                if (record.key() != null) {
                    Subscription request = Subscription.decode(bytes);
                    subscribers.put(
                            request.storeKey(foreign.write(record.headers(), record.key())),
                            request.instruction().deletes() ? null : ValueAndTimestamp.make(bytes, record.timestamp()));
                }
                context.forward(record);
            };
        };
    }

    /** Answers a new subscription from the right table. */
    public Operator answer(Lookup right) {
        return context -> {
            TableReader rows = right.open(context);
            List<CachedStore<?, ?>> caches = new ArrayList<>();
            for (String name : right.stores()) {
                if (context.api().<StateStore>getStateStore(name) instanceof CachedStore<?, ?> cache) {
                    caches.add(cache);
                }
            }
            Codec keys = leftKeysIn(context);
            Codec values = rightValuesIn(context);
            return record -> {
                Subscription request = Subscription.decode((byte[]) record.value());
                Instruction instruction = request.instruction();
                ValueAndTimestamp<Object> row = record.key() == null ? null : rows.get(record.key());
                if (row != null && !instruction.deletes() && anyDirty(caches)) {
                    sibling(context, responses, Publisher.class).watch(record, rows);
                }
                if (instruction != Instruction.DELETE
                        && (row != null || instruction != Instruction.ANSWER_IF_PRESENT)) {
                    context.emit(
                            record,
                            keys.read(record.headers(), request.leftKey()),
                            request.answer(
                                    instruction.deletes()
                                            ? null
                                            : values.write(record.headers(), TableReader.value(row))),
                            TableReader.later(row, record.timestamp()));
                }
            };
        };
    }

    private static boolean anyDirty(List<CachedStore<?, ?>> caches) {
        for (CachedStore<?, ?> cache : caches) {
            if (cache.dirty()) {
                return true;
            }
        }
        return false;
    }

    /** Answers all subscribers of a right row that has changed. */
    public Operator publish(boolean versioned) {
        return context -> context.task().shared(responses, () -> new Publisher(context, this, versioned));
    }

    /** Joins answers with the left table. */
    public Operator resolve(Lookup own, ValueJoiner<Object, Object, Object> joiner) {
        return context -> new AnswerResolver(context, this, own.open(context), joiner);
    }
}
