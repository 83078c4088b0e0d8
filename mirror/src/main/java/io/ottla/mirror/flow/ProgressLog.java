package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.ottla.clients.TopicState;
import io.ottla.mirror.flow.progress.ProgressNote;
import io.ottla.mirror.flow.settings.FlowSettings;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** A task's view of the progress topic and of the notes. It outlives streams, so each record is read once. */
final class ProgressLog implements TopicState.Builder, AutoCloseable {
    private final FlowSettings settings;
    private final Cluster target;
    private final String cluster;
    private final Map<String, byte[]> values = new HashMap<>();
    private final Map<String, Origin> origins = new HashMap<>();
    private final Consumer<byte[], byte[]> consumer;
    private final List<TopicPartition> slots;
    private final TopicState topic;

    /** Where and when the latest record of a key was written. A key moves when the topic gets more partitions. */
    private record Origin(int partition, long timestampMs) {}

    ProgressLog(FlowSettings settings, Cluster target) {
        this.settings = settings;
        this.target = target;
        cluster = "\"cluster\":\"" + settings.sourceAlias + "\"";
        // The group is only asked for its offsets.
        consumer = target.consumer(
                Map.of("fetch.max.wait.ms", 50, "auto.offset.reset", "none", "group.id", settings.taskGroup()));
        slots = Cluster.partitionsOf(consumer, settings.progressTopic());
        topic = target.reader(consumer, slots, this);
    }

    @Override
    public void apply(ConsumerRecord<byte[], byte[]> record) {
        String key = record.key() == null ? "" : new String(record.key(), UTF_8);
        Origin latest = origins.get(key);
        boolean outdated =
                latest != null && latest.partition() != record.partition() && latest.timestampMs() > record.timestamp();
        if (outdated || !key.contains(cluster)) {
            return;
        }
        origins.put(key, new Origin(record.partition(), record.timestamp()));
        if (record.value() == null) {
            values.remove(key);
        } else {
            values.put(key, record.value());
        }
    }

    @Override
    public void clear() {
        values.clear();
        origins.clear();
    }

    /** Throws if the topic has partitions that this log does not read, or that the share was not computed from. */
    void checkSlots(OptionalInt shared) {
        String name = settings.progressTopic();
        int count = requireNonNull(
                        result(target.admin().describeTopics(List.of(name)).allTopicNames())
                                .get(name))
                .partitions()
                .size();
        if (count != slots.size() || count != shared.orElse(count)) {
            throw new KafkaException(
                    "topic " + name + " now has " + count + " partitions, so the tasks divide the work again");
        }
    }

    /** Reads what is committed, without waiting for open transactions. */
    void follow() {
        topic.readToStableEnd();
    }

    /** The source's progress records by key, after all transactions that have written one. */
    Map<String, byte[]> read() {
        follow(); // Notices a truncation.
        topic.readToEnd(target.admin());
        return Collections.unmodifiableMap(values);
    }

    /** When the latest record of a key was written. */
    long storedMs(String key) {
        return requireNonNull(origins.get(key)).timestampMs();
    }

    /** The notes by slot, after all transactions that have written one. */
    Map<Integer, ProgressNote> notes() {
        // An admin client leaves out a partition with an open transaction. A consumer waits for it, but would wait for
        // all at once.
        Map<TopicPartition, OffsetAndMetadata> offsets =
                new HashMap<>(target.ask((admin, timeoutMs) -> admin.listConsumerGroupOffsets(
                                Map.of(settings.taskGroup(), new ListConsumerGroupOffsetsSpec().topicPartitions(slots)),
                                new ListConsumerGroupOffsetsOptions()
                                        .requireStable(true)
                                        .timeoutMs(timeoutMs))
                        .partitionsToOffsetAndMetadata()));
        Map<Integer, ProgressNote> notes = new HashMap<>();
        for (TopicPartition slot : slots) {
            OffsetAndMetadata offset = offsets.containsKey(slot)
                    ? offsets.get(slot)
                    : consumer.committed(Set.of(slot), settings.timeout()).get(slot);
            if (offset != null) {
                notes.put(slot.partition(), ProgressNote.parse(offset.metadata()));
            }
        }
        return notes;
    }

    @Override
    public void close() {
        topic.close();
    }
}
