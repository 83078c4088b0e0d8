package io.ottla.mirror.link.commands;

import static io.ottla.clients.KafkaResults.result;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import io.ottla.clients.ClusterClients;
import io.ottla.mirror.link.admin.LinkAdmin;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicExistsException;

/**
 * The records that a reverse takes from an old source: those that its mirror never got, or has aborted.
 *
 * @param starts the starts of its logs
 * @param sourceStarts those of the new source if the topic has a history that it lacks, else empty
 */
record CutRecords(
        String topic,
        Map<TopicPartition, CommonEnd> cuts,
        Map<TopicPartition, Long> starts,
        Map<TopicPartition, Long> ends,
        Map<TopicPartition, Long> sourceStarts,
        boolean compacted) {
    static final String CLIENT_ID = "ottla-link-reverse";
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration STALL = Duration.ofSeconds(30);
    private static final int MAX_RECORD_BYTES = 100 << 20;
    private static final Map<String, String> KEPT_FOREVER =
            Map.of("cleanup.policy", "delete", "retention.ms", "-1", "retention.bytes", "-1");

    static CutRecords of(
            String topic,
            Map<TopicPartition, CommonEnd> cuts,
            LinkAdmin cluster,
            Map<TopicPartition, Long> sourceStarts) {
        return new CutRecords(
                topic,
                cuts,
                cluster.starts(cuts.keySet()).all(),
                cluster.ends(cuts.keySet(), IsolationLevel.READ_UNCOMMITTED).all(),
                sourceStarts,
                LinkAdmin.visible(cluster.read(topic))
                        .getOrDefault("cleanup.policy", "")
                        .contains("compact"));
    }

    /** Where the brokers truncate. A compacted tail may have replaced older values, so its whole partition goes. */
    Map<String, String> arguments(long nowMs) {
        Map<String, String> arguments = new HashMap<>();
        cuts.forEach((partition, cut) -> {
            boolean copiedAgain = compacted && length(partition) > 0;
            arguments.put(partition.partition() + ".end.offset", String.valueOf(copiedAgain ? 0 : cut.offset()));
            if (compacted && !copiedAgain) {
                arguments.put(
                        partition.partition() + ".synced.at.ms", String.valueOf(Math.min(nowMs, cut.syncedAtMs())));
            }
        });
        return arguments;
    }

    String archive() {
        return topic + ".cut";
    }

    /** Includes transaction markers and aborted records. */
    long offsets() {
        return cuts.keySet().stream()
                .mapToLong(partition -> length(partition) + historyEnd(partition) - starts.getOrDefault(partition, 0L))
                .sum();
    }

    /** A partition that is copied again also loses its records before this offset, because the new source lacks them. */
    private long historyEnd(TopicPartition partition) {
        long start = starts.getOrDefault(partition, 0L);
        return compacted && length(partition) > 0
                ? Math.max(
                        start,
                        Math.min(
                                sourceStarts.getOrDefault(partition, 0L),
                                requireNonNull(cuts.get(partition)).stable()))
                : start;
    }

    private long length(TopicPartition partition) {
        return Math.max(
                0,
                ends.getOrDefault(partition, 0L)
                        - requireNonNull(cuts.get(partition)).stable());
    }

    /** Appends the committed records to the archive, and returns their number once all are acknowledged. */
    long save(ClusterClients clients, LinkAdmin cluster) {
        if (offsets() == 0) {
            return 0;
        }
        createArchive(cluster);
        try (var consumer = clients.consumer(
                        CLIENT_ID,
                        Map.of(
                                "isolation.level",
                                "read_committed",
                                "auto.offset.reset",
                                "earliest",
                                "fetch.max.wait.ms",
                                10));
                var producer = clients.producer(
                        CLIENT_ID, Map.of("max.request.size", MAX_RECORD_BYTES, "buffer.memory", MAX_RECORD_BYTES))) {
            long saved = 0;
            for (TopicPartition partition : cuts.keySet()) {
                saved += copy(partition, starts.getOrDefault(partition, 0L), historyEnd(partition), consumer, producer);
                saved += copy(
                        partition,
                        requireNonNull(cuts.get(partition)).stable(),
                        ends.getOrDefault(partition, 0L),
                        consumer,
                        producer);
            }
            return saved;
        }
    }

    private void createArchive(LinkAdmin cluster) {
        var original = requireNonNull(cluster.topics(List.of(topic)).all().get(topic));
        short replicas = (short) original.partitions().get(0).replicas().size();
        Map<String, String> settings = new HashMap<>(KEPT_FOREVER);
        settings.put("max.message.bytes", String.valueOf(MAX_RECORD_BYTES));
        settings.put("message.timestamp.type", "CreateTime");
        settings.put("message.timestamp.before.max.ms", String.valueOf(Long.MAX_VALUE));
        settings.put("message.timestamp.after.max.ms", String.valueOf(Long.MAX_VALUE));
        try {
            result(cluster.admin()
                    .createTopics(List.of(new NewTopic(archive(), 1, replicas).configs(settings)))
                    .all());
        } catch (TopicExistsException e) {
            if (!LinkAdmin.visible(cluster.read(archive())).entrySet().containsAll(KEPT_FOREVER.entrySet())) {
                throw new KafkaException(
                        "topic " + archive() + " could delete the saved records: give it "
                                + new TreeMap<>(KEPT_FOREVER),
                        e);
            }
        }
    }

    private long copy(
            TopicPartition partition,
            long from,
            long until,
            Consumer<byte[], byte[]> consumer,
            Producer<byte[], byte[]> producer) {
        long position = from;
        consumer.assign(List.of(partition));
        consumer.seek(partition, position);
        long saved = 0;
        long movedAt = System.nanoTime();
        while (position < until) {
            List<Future<RecordMetadata>> sends = new ArrayList<>();
            consumer.poll(POLL).records(partition).stream()
                    .filter(record -> record.offset() < until)
                    .forEach(record -> sends.add(producer.send(archived(record))));
            producer.flush();
            sends.forEach(sent -> result(sent));
            saved += sends.size();
            if (consumer.position(partition) > position) {
                position = consumer.position(partition);
                movedAt = System.nanoTime();
            } else if (System.nanoTime() - movedAt > STALL.toNanos()) {
                throw new KafkaException("cannot read " + partition + " from offset " + position);
            }
        }
        return saved;
    }

    private ProducerRecord<byte[], byte[]> archived(ConsumerRecord<byte[], byte[]> record) {
        ProducerRecord<byte[], byte[]> copy = new ProducerRecord<>(
                archive(),
                0,
                Math.max(0, record.timestamp()),
                record.key(),
                record.value(),
                List.of(record.headers().toArray()));
        copy.headers()
                .add("ottla.cut.partition", String.valueOf(record.partition()).getBytes(UTF_8));
        copy.headers().add("ottla.cut.offset", String.valueOf(record.offset()).getBytes(UTF_8));
        return copy;
    }
}
