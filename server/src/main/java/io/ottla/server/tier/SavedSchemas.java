package io.ottla.server.tier;

import io.ottla.clients.CompactedTopic;
import io.ottla.clients.TopicState;
import io.ottla.registry.store.RegistrySettings;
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
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Saves and restores the registry's topic record by record, so that ids, versions, modes and deletions stay. Blocks. */
record SavedSchemas(TierContext context, Admin admin) {
    private static final String KIND = "schemas";
    private static final int FETCH_WAIT_MS = 5;

    void save(StateWriter writer) {
        if (context.node().hasTopic(RegistrySettings.TOPIC)) {
            read(record -> {
                try {
                    writer.add(record);
                } catch (IOException failure) {
                    throw new UncheckedIOException(failure.getMessage(), failure);
                }
            });
        }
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
                index, StateIndex.Kind.SCHEMAS, part -> part.schemas().forEach(one -> saved.add(fingerprint(one))));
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
        read(record -> here.add(fingerprint(record)));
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

    /** It writes as the registry does: in one transaction, after it has fenced all other writers. */
    private boolean write(Job job, Set<Long> saved, SavedStates states, StateIndex index) throws IOException {
        RegistrySettings registry = RegistrySettings.of(context.node().clients());
        new CompactedTopic(registry.topic(), registry.replicas(), registry.recordLimit()).ensure(admin);
        Map<String, Object> settings = Map.of(
                "transactional.id", registry.transactionalId(),
                "max.request.size", registry.recordLimit(),
                "buffer.memory", registry.recordLimit());
        try (Producer<byte[], byte[]> producer = context.node().clients().producer(TierContext.CLIENT_ID, settings)) {
            producer.initTransactions();
            if (isInUse(job, saved)) {
                return false;
            }
            producer.beginTransaction();
            states.visit(index, StateIndex.Kind.SCHEMAS, part -> {
                for (StatePart.SchemaRecord one : part.schemas()) {
                    // The commit fails if any record does.
                    var unused = producer.send(new ProducerRecord<>(
                            registry.topic(),
                            0,
                            one.timestampMs() < 0 ? null : one.timestampMs(),
                            one.key().getBytes(StandardCharsets.UTF_8),
                            one.value()
                                    .map(value -> value.getBytes(StandardCharsets.UTF_8))
                                    .orElse(null)));
                }
            });
            producer.commitTransaction();
            return true;
        }
    }
}
