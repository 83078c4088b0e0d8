package io.ottla.streams.operator;

import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.jspecify.annotations.Nullable;

/**
 * The step of a foreign-key join that answers all subscribers of a right row when it changes.
 *
 * <p>A row that comes and goes within a cache causes no update, although a subscriber may have been answered with it.
 * Such rows are checked before the next commit. Kafka's library keeps their results.
 */
final class Publisher implements Consumer<Record<Object, Object>> {
    private final OperatorContext context;
    private final boolean versioned;
    private final KeyValueStore<Bytes, ValueAndTimestamp<byte[]>> subscribers;
    private final Serializer<byte[]> asItIs = Serdes.ByteArray().serializer();
    private final Codec foreign;
    private final Codec keys;
    private final Codec values;
    private final Unsettled unsettled;

    Publisher(OperatorContext context, ForeignKeyJoin join, boolean versioned) {
        this.context = context;
        this.versioned = versioned;
        subscribers = context.api().getStateStore(join.store());
        foreign = join.rightKeysIn(context);
        keys = join.leftKeysIn(context);
        values = join.rightValuesIn(context);
        unsettled = new Unsettled(context, foreign);
    }

    @Override
    public void accept(Record<Object, Object> record) {
        if (!context.dropUpdate(record, versioned)) {
            unsettled.remove(record);
            publish(record, ((Change) record.value()).value());
        }
    }

    /** Notes that a subscription was answered with a row that may only be in a cache. */
    void watch(Record<Object, Object> subscription, TableReader rows) {
        unsettled.add(subscription, cause -> {
            if (rows.get(cause.key()) == null) {
                publish(cause, null);
            }
        });
    }

    private void publish(Record<Object, Object> row, @Nullable Object value) {
        byte[] bytes = values.write(row.headers(), value);
        byte[] prefix = Subscription.storePrefix(foreign.write(row.headers(), row.key()));
        try (var found = subscribers.prefixScan(prefix, asItIs)) {
            found.forEachRemaining(stored -> {
                Subscription request = Subscription.decode(stored.value.value());
                context.emit(row, keys.read(row.headers(), request.leftKey()), request.answer(bytes), row.timestamp());
            });
        }
    }
}
