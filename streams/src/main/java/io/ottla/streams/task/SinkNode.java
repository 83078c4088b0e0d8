package io.ottla.streams.task;

import io.ottla.streams.metrics.EndToEnd;
import io.ottla.streams.metrics.Traffic;
import io.ottla.streams.topology.InnerKeyPartitioner;
import io.ottla.streams.topology.SinkSpec;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.errors.ProductionExceptionHandler;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.apache.kafka.streams.processor.TopicNameExtractor;
import org.apache.kafka.streams.processor.api.Record;
import org.jspecify.annotations.Nullable;

/** Serializes records and hands them to the host. */
final class SinkNode implements Receiver {
    /** Bounds the metrics of a sink that chooses its topic for each record. */
    private static final int MAX_METERED_TOPICS = 1000;

    private final Map<String, Traffic> produced = new HashMap<>();
    private final EndToEnd age;
    private final TaskContext task;
    private final SinkSpec spec;
    private final Serializer<Object> keys;
    private final Serializer<Object> values;
    private final @Nullable StreamPartitioner<Object, Object> partitioner;
    private final @Nullable TopicNameExtractor<Object, Object> extractor;

    @SuppressWarnings("unchecked") // Records hold plain objects.
    SinkNode(TaskContext task, SinkSpec spec) {
        this.task = task;
        this.spec = spec;
        age = task.meters.endToEnd(spec.name());
        keys = NeedsDefaults.resolve(spec.keys(), task, () -> task.keySerde().serializer(), Serializer.class);
        values = NeedsDefaults.resolve(
                spec.values(), task, () -> task.valueSerde().serializer(), Serializer.class);
        extractor = (TopicNameExtractor<Object, Object>) spec.extractor();
        partitioner = spec.followsPlacement() && task.host.placement() == Placement.INNER
                ? InnerKeyPartitioner.of(spec.keys())
                : (StreamPartitioner<Object, Object>) spec.partitioner();
    }

    @Override
    public String name() {
        return spec.name();
    }

    @Override
    public void receive(Record<Object, Object> record) {
        String topic = extractor == null
                ? Objects.requireNonNull(spec.topic())
                : extractor.extract(record.key(), record.value(), task.current);
        Set<Integer> partitions = partitioner == null
                ? null
                : partitioner
                        .partitions(topic, record.key(), record.value(), record.headers(), task.partitionCount(topic))
                        .orElse(null);
        if (partitions == null) {
            send(topic, null, record);
        } else if (partitions.isEmpty()) {
            task.failures.dropped(
                    new ErrorContext(task.current, name(), task.taskId()), "its partitioner chose no partition");
        } else {
            partitions.forEach(partition -> send(topic, partition, record));
        }
    }

    private void send(String topic, @Nullable Integer partition, Record<Object, Object> record) {
        byte[] key;
        byte[] value;
        var part = ProductionExceptionHandler.SerializationExceptionOrigin.KEY;
        try {
            key = keys.serialize(topic, record.headers(), record.key());
            part = ProductionExceptionHandler.SerializationExceptionOrigin.VALUE;
            value = values.serialize(topic, record.headers(), record.value());
        } catch (Exception e) {
            task.failures.serialization(
                    name(),
                    new ProducerRecord<>(
                            topic, partition, record.timestamp(), record.key(), record.value(), record.headers()),
                    e,
                    part);
            return;
        }
        task.send(new ProducerRecord<>(topic, partition, record.timestamp(), key, value, record.headers()), name());
        age.record(task.currentSystemTimeMs(), record.timestamp());
        Traffic traffic = produced.get(topic);
        if (traffic == null && produced.size() < MAX_METERED_TOPICS) {
            traffic = task.meters.traffic(name(), topic, "produced");
            produced.put(topic, traffic);
        }
        if (traffic != null) {
            traffic.record(key, value, record.headers());
        }
    }
}
