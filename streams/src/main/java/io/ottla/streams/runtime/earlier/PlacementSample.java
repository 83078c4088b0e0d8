package io.ottla.streams.runtime.earlier;

import io.ottla.streams.runtime.Instance;
import io.ottla.streams.store.TypedStoreBuilder;
import io.ottla.streams.task.Placement;
import io.ottla.streams.topology.SinkSpec;
import io.ottla.streams.topology.Subtopology;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.kstream.SessionWindowedSerializer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the {@link Placement} off the newest records of the sinks' topics, and of the changelogs behind them. */
record PlacementSample(Instance app) {
    private static final Logger LOG = LoggerFactory.getLogger(PlacementSample.class);
    private static final int RECORDS_PER_PARTITION = 100;
    private static final long TIMEOUT_MS = 60_000;

    /**
     * Empty unless the records of some topic fit exactly one placement.
     *
     * @param hasRun whether the application has commits; otherwise the records of its output topics are not its own
     */
    Optional<Placement> find(List<SinkSpec> sinks, boolean hasRun) {
        Map<String, Object> settings = app.config().getRestoreConsumerConfigs(app.clientId() + "-placement-consumer");
        settings.put(ConsumerConfig.ISOLATION_LEVEL_CONFIG, "read_uncommitted");
        settings.put(ConsumerConfig.AUTO_OFFSET_RESET_CONFIG, "earliest");
        try (Consumer<byte[], byte[]> consumer = app.clients().getRestoreConsumer(settings)) {
            for (SinkSpec sink : sinks) {
                Optional<Placement> found =
                        Optional.ofNullable(sink.topic()).flatMap(topic -> ofSink(consumer, sink, topic, hasRun));
                if (found.isPresent()) {
                    return found;
                }
            }
            return Optional.empty();
        }
    }

    private Optional<Placement> ofSink(Consumer<byte[], byte[]> consumer, SinkSpec sink, String topic, boolean hasRun) {
        int partitions = partitionCount(topic);
        if (partitions < 2) {
            return Optional.empty();
        }
        int windowBytes = sink.keys() instanceof SessionWindowedSerializer ? 2 * Long.BYTES : Long.BYTES;
        Optional<Placement> found = hasRun || app.plan().repartitionTopics().containsKey(topic)
                ? sample(consumer, topic, new Keys(partitions, windowBytes, 0))
                : Optional.empty();
        for (Subtopology part : app.plan().subtopologies()) {
            for (String store : part.stores().keySet()) {
                if (found.isEmpty() && part.reads(topic) && part.logs(store)) {
                    String changelog = Objects.requireNonNull(part.changelogs().get(store));
                    found = TypedStoreBuilder.bytesBehindWindowedKey(
                                    Objects.requireNonNull(part.stores().get(store)))
                            .flatMap(suffix -> sample(consumer, changelog, new Keys(partitions, windowBytes, suffix)));
                }
            }
        }
        return found;
    }

    /** Keys that consist of an inner key, a window and a store's suffix, hashed to this many partitions. */
    private record Keys(int partitions, int windowBytes, int suffixBytes) {
        boolean fit(ConsumerRecord<byte[], byte[]> record, Placement placement) {
            int length = record.key().length - suffixBytes - (placement == Placement.INNER ? windowBytes : 0);
            return length >= 0
                    && Utils.toPositive(Utils.murmur2(Arrays.copyOf(record.key(), length))) % partitions
                            == record.partition();
        }
    }

    private Optional<Placement> sample(Consumer<byte[], byte[]> consumer, String topic, Keys keys) {
        List<TopicPartition> partitions = IntStream.range(0, partitionCount(topic))
                .mapToObj(number -> new TopicPartition(topic, number))
                .toList();
        Set<Placement> fitting = EnumSet.allOf(Placement.class);
        long deadlineMs = app.time().milliseconds() + TIMEOUT_MS;
        try {
            consumer.assign(partitions);
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            consumer.beginningOffsets(partitions)
                    .forEach((partition, first) -> consumer.seek(
                            partition, Math.max(first, ends.getOrDefault(partition, 0L) - RECORDS_PER_PARTITION)));
            while (partitions.stream().anyMatch(each -> consumer.position(each) < ends.getOrDefault(each, 0L))) {
                if (app.time().milliseconds() > deadlineMs) {
                    throw new TimeoutException("Cannot read the newest records of " + topic + "; check the brokers");
                }
                for (ConsumerRecord<byte[], byte[]> record : consumer.poll(Duration.ofMillis(100))) {
                    fitting.removeIf(placement -> record.key() != null && !keys.fit(record, placement));
                }
            }
        } catch (TopicAuthorizationException e) {
            LOG.info("The application may not read {}, so its records do not show the placement of keys", topic);
            return Optional.empty();
        }
        return fitting.size() == 1 ? fitting.stream().findAny() : Optional.empty();
    }

    /** Returns 0 for a topic that does not exist. */
    private int partitionCount(String topic) {
        try {
            return app.brokers().partitionCounts(List.of(topic)).getOrDefault(topic, 0);
        } catch (TopicAuthorizationException hidden) {
            return 0;
        }
    }
}
