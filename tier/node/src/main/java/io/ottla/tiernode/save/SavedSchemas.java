package io.ottla.tiernode.save;

import io.ottla.clients.CompactedTopic;
import io.ottla.clients.TopicState;
import io.ottla.registry.store.RegistrySettings;
import io.ottla.registry.store.SchemaHistory;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.saved.StateWriter;
import io.ottla.tiernode.job.TierContext;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/** Reads and writes the registry's topic record by record, so that ids, versions, modes and deletions stay. Blocks. */
public record SavedSchemas(TierContext context, Admin admin) {

    private static final int FETCH_WAIT_MS = 5;

    /** Returns what the registry has had up to this state. */
    SchemaHistory save(StateWriter writer) {
        return history(record -> {
            try {
                writer.add(record);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure.getMessage(), failure);
            }
        });
    }

    public SchemaHistory history() {
        return history(record -> {});
    }

    private SchemaHistory history(Consumer<StatePart.SchemaRecord> visitor) {
        SchemaHistory history = new SchemaHistory();
        read(visitor.andThen(into(history)));
        return history;
    }

    public static SchemaHistory history(SavedStates states, StateIndex index) throws IOException {
        SchemaHistory history = new SchemaHistory();
        states.visit(index, StateIndex.Kind.SCHEMAS, part -> part.schemas().forEach(into(history)));
        return history;
    }

    private static Consumer<StatePart.SchemaRecord> into(SchemaHistory history) {
        return record -> history.add(record.key(), record.value().orElse(null));
    }

    /** Reads the records that the topic has, if it exists. */
    public void read(Consumer<StatePart.SchemaRecord> visitor) {
        if (!context.node().hasTopic(RegistrySettings.TOPIC)) {
            return;
        }
        TopicState.Builder builder = new TopicState.Builder() {
            @Override
            public void apply(ConsumerRecord<byte[], byte[]> record) {
                if (record.key() != null) {
                    visitor.accept(new StatePart.SchemaRecord(
                            text(record.key()),
                            Optional.ofNullable(record.value()).map(SavedSchemas::text),
                            record.timestamp()));
                }
            }

            @Override
            public void clear() {
                throw new IllegalStateException(
                        "the topic " + RegistrySettings.TOPIC + " was truncated while it was read");
            }
        };
        try (TopicState state = new TopicState(
                context.node()
                        .clients()
                        .consumer(
                                TierContext.CLIENT_ID, TopicState.consumerSettings(FETCH_WAIT_MS, TierContext.TIMEOUT)),
                List.of(new TopicPartition(RegistrySettings.TOPIC, 0)),
                TierContext.TIMEOUT,
                builder)) {
            state.readToStableEnd();
        }
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Reads the registry, and then gives the records to append. */
    public interface Change<T> {
        T make(Consumer<StatePart.SchemaRecord> send) throws IOException;
    }

    /** Writes as the registry does: in one transaction, after it has fenced all other writers. */
    public <T> T inTransaction(Change<T> change) throws IOException {
        try (Producer<byte[], byte[]> producer = fencingProducer()) {
            producer.initTransactions();
            producer.beginTransaction();
            T result = change.make(one -> send(producer, one));
            producer.commitTransaction();
            return result;
        }
    }

    private Producer<byte[], byte[]> fencingProducer() {
        RegistrySettings registry = RegistrySettings.of(context.node().clients());
        new CompactedTopic(registry.topic(), registry.replicas(), registry.recordLimit(), true).ensure(admin);
        Map<String, Object> settings = Map.of(
                "transactional.id", registry.transactionalId(),
                "max.request.size", registry.recordLimit(),
                "buffer.memory", registry.recordLimit());
        return context.node().clients().producer(TierContext.CLIENT_ID, settings);
    }

    private static void send(Producer<byte[], byte[]> producer, StatePart.SchemaRecord one) {
        // The commit fails if any record does.
        var _ = producer.send(new ProducerRecord<>(
                RegistrySettings.TOPIC,
                0,
                one.timestampMs() < 0 ? null : one.timestampMs(),
                one.key().getBytes(StandardCharsets.UTF_8),
                one.value().map(value -> value.getBytes(StandardCharsets.UTF_8)).orElse(null)));
    }
}
