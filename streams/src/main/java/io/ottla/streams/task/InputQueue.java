package io.ottla.streams.task;

import io.ottla.streams.metrics.EndToEnd;
import io.ottla.streams.metrics.Traffic;
import io.ottla.streams.topology.SourceSpec;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.processor.FailOnInvalidTimestamp;
import org.apache.kafka.streams.processor.TimestampExtractor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.internals.StreamTask;
import org.jspecify.annotations.Nullable;

/** The buffered records of one partition. Only the first is deserialized. The driver bounds the buffer. */
@SuppressWarnings("NullAway.Init") // attach() sets the fields before the first record is read.
final class InputQueue {
    final Queue<ConsumerRecord<byte[], byte[]>> records = new ArrayDeque<>();
    long partitionTime = -1;
    long nextOffset = -1;

    /** The epoch of the record before {@link #nextOffset}. With it, the next owner notices a truncation. */
    Optional<Integer> leaderEpoch = Optional.empty();

    private NodeContext source;
    private Deserializer<Object> keys;
    private Deserializer<Object> values;
    private TimestampExtractor extractor;
    private @Nullable Record<Object, Object> head;
    private final TaskContext task;
    private final SourceSpec spec;
    private final Traffic consumed;
    private final EndToEnd age;
    private final Sensor processed;

    InputQueue(TaskContext task, String topic, SourceSpec spec) {
        consumed = task.meters.traffic(spec.name(), topic, "consumed");
        age = task.meters.endToEnd(spec.name());
        processed = task.meters.node(spec.name(), Sensor.RecordingLevel.DEBUG).calls("process");
        this.task = task;
        this.spec = spec;
    }

    void attach(Map<String, NodeContext> nodes) {
        source = Objects.requireNonNull(nodes.get(spec.name()));
        keys = NeedsDefaults.resolve(spec.keys(), task, () -> task.keySerde().deserializer(), Deserializer.class);
        values = NeedsDefaults.resolve(
                spec.values(), task, () -> task.valueSerde().deserializer(), Deserializer.class);
        extractor = spec.extractor() == null ? task.config.defaultTimestampExtractor() : spec.extractor();
    }
    /** The timestamp of the first usable record, or -1 if there is none. */
    long headTime() {
        ConsumerRecord<byte[], byte[]> lastDropped = dropUnusable();
        if (lastDropped != null) {
            passed(lastDropped);
        }
        return head == null ? -1 : head.timestamp();
    }

    /** Deserializes records until one is usable. Returns the last of those that were dropped. */
    private @Nullable ConsumerRecord<byte[], byte[]> dropUnusable() {
        ConsumerRecord<byte[], byte[]> dropped = null;
        while (head == null && !records.isEmpty()) {
            head = decode(records.element());
            if (head == null) {
                dropped = records.remove();
            }
        }
        return dropped;
    }

    private @Nullable Record<Object, Object> decode(ConsumerRecord<byte[], byte[]> raw) {
        Object key;
        Object value;
        try {
            key = keys.deserialize(raw.topic(), raw.headers(), raw.key());
            value = values.deserialize(raw.topic(), raw.headers(), raw.value());
        } catch (Exception e) {
            task.failures.deserialization(spec.name(), raw, e);
            return null;
        }
        long time = raw.timestamp();
        if (task.topology.global()) {
            // A global store equals its topic, so no extractor may fail on a row or drop it.
            return new Record<>(key, value, Math.max(0, time), raw.headers());
        }
        if (time < 0 || extractor.getClass() != FailOnInvalidTimestamp.class) {
            try {
                time = extractor.extract(
                        new ConsumerRecord<>(
                                raw.topic(),
                                raw.partition(),
                                raw.offset(),
                                time,
                                raw.timestampType(),
                                raw.serializedKeySize(),
                                raw.serializedValueSize(),
                                key,
                                value,
                                raw.headers(),
                                raw.leaderEpoch()),
                        partitionTime);
            } catch (RuntimeException e) {
                throw new StreamsException(
                        "Cannot extract a timestamp ("
                                + new ErrorContext(Origin.of(raw, time), spec.name(), task.taskId()) + ")",
                        e);
            }
        }
        if (time < 0) {
            task.failures.dropped(
                    new ErrorContext(Origin.of(raw, time), spec.name(), task.taskId()), "its timestamp is negative");
            return null;
        }
        return new Record<>(key, value, time, raw.headers());
    }

    /**
     * As in Kafka Streams, the next record is deserialized first. If that fails the task, the head is not processed either,
     * and stays uncommitted.
     */
    void processHead() {
        Record<Object, Object> record = Objects.requireNonNull(head);
        ConsumerRecord<byte[], byte[]> raw = records.remove();
        head = null;
        partitionTime = Math.max(partitionTime, record.timestamp());
        ConsumerRecord<byte[], byte[]> lastDropped = dropUnusable();
        task.streamTime = Math.max(task.streamTime, partitionTime);
        task.worker.claim();
        task.current = Origin.of(raw, record.timestamp());
        consumed.record(raw.key(), raw.value(), raw.headers());
        age.record(task.currentSystemTimeMs(), record.timestamp());
        processed.record();
        task.meters.lateness.record((double) (task.streamTime - record.timestamp()));
        try {
            StreamTask.process(raw, () -> source.forward(record));
        } finally {
            task.current = null;
        }
        passed(lastDropped == null ? raw : lastDropped);
    }

    private void passed(ConsumerRecord<?, ?> record) {
        nextOffset = record.offset() + 1;
        leaderEpoch = record.leaderEpoch();
    }
}
