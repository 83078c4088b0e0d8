package io.ottla.integration.queues;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.limits.conventions.LetterTopic;
import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.SharePartitionOffsetInfo;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** A topic of one partition, and a share group of the same name. */
record TestQueue(OttlaCluster cluster, Admin admin, String name, Uuid topicId) {
    static final Duration PATIENCE = Duration.ofSeconds(60);

    /** Creates the topic, and gives the group these settings, each of the form NAME=VALUE. */
    static TestQueue create(OttlaCluster cluster, Admin admin, String name, String... settings) throws Exception {
        Uuid id = admin.createTopics(List.of(new NewTopic(name, 1, (short) 1)))
                .topicId(name)
                .get();
        List<AlterConfigOp> changes = Stream.of(settings)
                .map(setting -> setting.split("=", 2))
                .map(parts -> new AlterConfigOp(new ConfigEntry(parts[0], parts[1]), AlterConfigOp.OpType.SET))
                .toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, name), changes))
                .all()
                .get();
        return new TestQueue(cluster, admin, name, id);
    }

    TopicPartition partition() {
        return new TopicPartition(name, 0);
    }

    TestQueue startingAt(long offset) throws Exception {
        admin.alterShareGroupOffsets(name, Map.of(partition(), offset)).all().get();
        return this;
    }

    /** Writes records of about 1 KiB, whose keys are their numbers. */
    TestQueue fill(int records) {
        try (Producer<String, String> producer = producer(Map.of())) {
            IntStream.range(0, records)
                    .forEach(number ->
                            producer.send(new ProducerRecord<>(name, String.valueOf(number), "x".repeat(1_000))));
        }
        return this;
    }

    Producer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", cluster.bootstrapServers());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    ShareConsumer<String, String> consumer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "group.id",
                name,
                "share.acknowledgement.mode",
                "explicit"));
        settings.putAll(more);
        ShareConsumer<String, String> consumer =
                new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(name));
        return consumer;
    }

    RawWorker rawWorker() throws IOException {
        return new RawWorker(cluster.bootstrapServers(1), name, topicId);
    }

    /** A worker rejects the record at offset 0, and leaves. */
    void rejectTheFirst() throws IOException {
        try (RawWorker worker = rawWorker()) {
            assertThat(worker.fetch(1)).containsExactly("0-0/1");
            assertThat(worker.acknowledge(0, 0, AcknowledgeType.REJECT.id)).isEqualTo(Errors.NONE);
        }
    }

    /** Where the nodes keep its dead letters. */
    String letters() {
        return new LetterTopic(name, name).name();
    }

    void createDeadLetterTopic() throws Exception {
        admin.createTopics(List.of(new NewTopic("dlq." + name, 1, (short) 1)
                        .configs(Map.of("errors.deadletterqueue.group.enable", "true"))))
                .all()
                .get();
    }

    /** Works with one consumer until the condition holds, and returns what it was delivered. */
    List<ConsumerRecord<String, String>> work(
            Function<ConsumerRecord<String, String>, AcknowledgeType> verdict,
            Predicate<List<ConsumerRecord<String, String>>> done) {
        List<ConsumerRecord<String, String>> seen = new ArrayList<>();
        try (ShareConsumer<String, String> consumer = consumer(Map.of("fetch.max.wait.ms", 50))) {
            await().atMost(PATIENCE)
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(100))) {
                            seen.add(record);
                            consumer.acknowledge(record, verdict.apply(record));
                        }
                        assertThat(consumer.commitSync().values()).allMatch(Optional::isEmpty);
                        return done.test(seen);
                    });
        }
        return seen;
    }

    /** The start offset and the lag; empty while the group has no start offset. */
    List<Long> progress() {
        SharePartitionOffsetInfo info = admin.listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec()))
                .partitionsToOffsetInfo(name)
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .get(partition());
        return info == null ? List.of() : List.of(info.startOffset(), info.lag().orElse(-1L));
    }
}
