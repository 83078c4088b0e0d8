package io.ottla.server.cli;

import static io.ottla.integration.tier.TieredTopic.PATIENCE;
import static io.ottla.integration.tier.TieredTopic.files;
import static org.awaitility.Awaitility.await;

import io.ottla.integration.tier.TieredTopic;
import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/** A cluster, and its operator. */
record BackupSite(OttlaCluster cluster, Admin admin) implements AutoCloseable {
    static BackupSite of(OttlaCluster.Builder nodes) {
        OttlaCluster cluster = nodes.start();
        return new BackupSite(cluster, Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers())));
    }

    String tier(int exitCode, String line) {
        return new Operator(cluster).tier(1, exitCode, line);
    }

    String restore() throws Exception {
        return "restore --execute --from " + admin.describeCluster().clusterId().get();
    }

    void create(String topic, int partitions, Map<String, String> settings) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) cluster.size()).configs(settings)))
                .all()
                .get();
    }

    void delete(String topic) throws Exception {
        admin.deleteTopics(List.of(topic)).all().get();
    }

    Producer<String, String> producer(Map<String, Object> more) {
        return new TieredTopic(cluster, admin, "").producer(more);
    }

    /** What a consumer gets of a topic, with each partition's first and last offset. */
    List<String> read(String topic) {
        try (Consumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", cluster.bootstrapServers(), "isolation.level", "read_committed"),
                new StringDeserializer(),
                new StringDeserializer())) {
            List<TopicPartition> partitions = await()
                    .atMost(PATIENCE)
                    .pollInSameThread()
                    .until(() -> consumer.partitionsFor(topic), some -> !some.isEmpty())
                    .stream()
                    .map(one -> new TopicPartition(topic, one.partition()))
                    .toList();
            Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
            List<String> found = new ArrayList<>();
            consumer.beginningOffsets(partitions)
                    .forEach((one, start) -> found.add(one.partition() + " has " + start + " to " + ends.get(one)));
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            await().atMost(PATIENCE)
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(50))
                                .forEach(one -> found.add(one.partition() + "@" + one.offset() + " " + one.timestamp()
                                        + " " + one.key() + "=" + one.value()));
                        return partitions.stream().allMatch(one -> consumer.position(one) >= ends.get(one));
                    });
            return found.stream().sorted().toList();
        }
    }

    void commit(String group, String topic, long offset) throws Exception {
        admin.alterConsumerGroupOffsets(group, Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    long offset(String group, String topic) throws Exception {
        return admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .get(new TopicPartition(topic, 0))
                .offset();
    }

    void set(String name, String value) throws Exception {
        admin.incrementalAlterConfigs(Map.of(
                        BROKERS, List.of(new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    void deleteBefore(String topic, long offset) throws Exception {
        new TieredTopic(cluster, admin, topic).deleteBefore(offset);
    }

    void send(String topic, int count) {
        new TieredTopic(cluster, admin, topic).write(0, count);
    }

    @Override
    public void close() {
        admin.close();
        cluster.close();
    }

    private static final ConfigResource BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

    /** Nodes with a backup in this folder. */
    static OttlaCluster.Builder nodes(Path store) throws IOException {
        return TieredTopic.nodesWithStore(Files.createDirectories(store))
                .set("ottla.backup.enable", "true")
                .set("offsets.topic.num.partitions", "1")
                .set("transaction.state.log.num.partitions", "1")
                .set("share.coordinator.state.topic.num.partitions", "1");
    }

    /** Whether this file, or one below this folder, has the text. */
    static boolean has(Path path, String text) {
        return (Files.isDirectory(path) ? files(path, "") : List.of(path))
                .stream().anyMatch(file -> {
                    try {
                        return Files.readString(file, StandardCharsets.ISO_8859_1)
                                .contains(text);
                    } catch (IOException deletedMeanwhile) {
                        return false;
                    }
                });
    }
}
