package io.ottla.tiernode;

import io.ottla.actors.metadata.TopicImage;
import io.ottla.clients.CompactedTopic;
import io.ottla.clients.TopicState;
import io.ottla.registry.store.RegistrySettings;
import io.ottla.registry.store.SchemaHistory;
import io.ottla.registry.store.UsedIds;
import io.ottla.tier.saved.SavedStates;
import io.ottla.tier.saved.StateIndex;
import io.ottla.tier.saved.StatePart;
import io.ottla.tier.saved.StateWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Saves and restores the registry's topic record by record, so that ids, versions, modes and deletions stay. Blocks. */
record SavedSchemas(TierContext context, Admin admin) {
    private static final String KIND = "schemas";
    private static final String IDS = "schema ids";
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

    SchemaHistory history() {
        return history(record -> {});
    }

    private SchemaHistory history(Consumer<StatePart.SchemaRecord> visitor) {
        SchemaHistory history = new SchemaHistory();
        if (context.node().hasTopic(RegistrySettings.TOPIC)) {
            read(visitor.andThen(into(history)));
        }
        return history;
    }

    static SchemaHistory history(SavedStates states, StateIndex index) throws IOException {
        SchemaHistory history = new SchemaHistory();
        states.visit(index, StateIndex.Kind.SCHEMAS, part -> part.schemas().forEach(into(history)));
        return history;
    }

    private static Consumer<StatePart.SchemaRecord> into(SchemaHistory history) {
        return record -> history.add(record.key(), record.value().orElse(null));
    }

    private void read(Consumer<StatePart.SchemaRecord> visitor) {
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

    /** Only an empty registry takes them, because its own ids would collide with theirs. */
    void restore(Job job, SavedStates states, StateIndex index) throws IOException {
        Set<Long> saved = new HashSet<>();
        states.visit(
                index,
                StateIndex.Kind.SCHEMAS,
                part -> withoutIds(part.schemas()).forEach(one -> saved.add(fingerprint(one))));
        try {
            if (saved.isEmpty() || (context.node().hasTopic(RegistrySettings.TOPIC) && isInUse(job, saved))) {
                return;
            }
            if (!job.executes || write(job, saved, states, index)) {
                job.changed(KIND, "", Job.count(saved.size(), "record") + " of the registry, with their ids");
            }
        } catch (KafkaException failure) {
            job.fail(KIND, "", TierContext.reason(failure));
        }
    }

    private static long fingerprint(StatePart.SchemaRecord record) {
        return ((long) record.key().hashCode() << Integer.SIZE) + record.value().hashCode();
    }

    private boolean isInUse(Job job, Set<Long> saved) {
        Set<Long> here = new HashSet<>();
        read(record -> withoutIds(List.of(record)).forEach(one -> here.add(fingerprint(one))));
        if (here.containsAll(saved)) {
            job.skip(KIND, "", "they are restored already");
        } else if (!here.isEmpty()) {
            job.fail(
                    KIND,
                    "",
                    "this cluster's registry has other schemas. To replace them, delete the topic "
                            + RegistrySettings.TOPIC + ", then run the command again");
        }
        return !here.isEmpty();
    }

    private boolean write(Job job, Set<Long> saved, SavedStates states, StateIndex index) throws IOException {
        return inTransaction(send -> {
            if (isInUse(job, saved)) {
                return false;
            }
            states.visit(
                    index,
                    StateIndex.Kind.SCHEMAS,
                    part -> withoutIds(part.schemas()).forEach(send));
            return true;
        });
    }

    /** {@link #skipIds} writes the record of the highest ids, and an older one must not replace it. */
    private static Stream<StatePart.SchemaRecord> withoutIds(List<StatePart.SchemaRecord> records) {
        return records.stream().filter(one -> !one.key().equals(UsedIds.KEY));
    }

    /**
     * Makes the registry go on far above the ids of a lost one. Restored records may name ids that no saved state has, and a new schema
     * with such an id would decode them wrongly.
     *
     * @param wentBack whether the lost registry is a later state of this one, so that it had this one's ids too
     */
    void skipIds(Job job, SavedStates states, Optional<StateIndex> index, boolean wentBack) throws IOException {
        if (context.image()
                .topics()
                .topic(RegistrySettings.TOPIC)
                .flatMap(TopicImage::writeRefusal)
                .isPresent()) {
            job.skip(IDS, "", "the registry is a mirror, and gives out none");
            return;
        }
        UsedIds lost = new UsedIds();
        if (index.isPresent()) {
            states.visit(
                    index.get(), StateIndex.Kind.SCHEMAS, part -> part.schemas().forEach(into(lost)));
        }
        try {
            UsedIds own = new UsedIds();
            if (context.node().hasTopic(RegistrySettings.TOPIC)) {
                read(wentBack ? into(own).andThen(into(lost)) : into(own));
            }
            if (own.areFarAbove(lost)) {
                return;
            }
            if (job.executes) {
                writeIds(lost);
            }
            job.changed(IDS, "", "new schemas get ids far above those that restored records may name");
        } catch (KafkaException failure) {
            job.fail(IDS, "", TierContext.reason(failure) + "; register no schema until the command has succeeded");
        }
    }

    private static Consumer<StatePart.SchemaRecord> into(UsedIds ids) {
        return record -> ids.add(record.key(), record.value().orElse(null));
    }

    private void writeIds(UsedIds lost) throws IOException {
        inTransaction(send -> {
            UsedIds own = new UsedIds();
            read(into(own));
            String value = own.skipping(lost, context.broker().clock().instant());
            send.accept(new StatePart.SchemaRecord(UsedIds.KEY, Optional.of(value), -1));
            return true;
        });
    }

    /** Reads the registry, and then gives the records to append. */
    interface Change<T> {
        T make(Consumer<StatePart.SchemaRecord> send) throws IOException;
    }

    /** Writes as the registry does: in one transaction, after it has fenced all other writers. */
    <T> T inTransaction(Change<T> change) throws IOException {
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
        var unused = producer.send(new ProducerRecord<>(
                RegistrySettings.TOPIC,
                0,
                one.timestampMs() < 0 ? null : one.timestampMs(),
                one.key().getBytes(StandardCharsets.UTF_8),
                one.value().map(value -> value.getBytes(StandardCharsets.UTF_8)).orElse(null)));
    }
}
