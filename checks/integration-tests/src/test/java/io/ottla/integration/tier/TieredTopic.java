package io.ottla.integration.tier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.testkit.OttlaCluster;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.ReplicaInfo;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A tiered topic with one partition and segments of 1 MiB, which leave the disk as soon as they are copied. A record's value tells
 * its number and has 1 KiB.
 */
public record TieredTopic(OttlaCluster cluster, Admin admin, String name) {
    public static final Duration PATIENCE = Duration.ofSeconds(60);

    /** A cluster with a store in this folder. */
    public static OttlaCluster.Builder nodesWithStore(Path store) {
        return OttlaCluster.builder()
                .set("remote.log.storage.system.enable", "true")
                .set("ottla.tier.url", store.toUri().toString())
                .set("ottla.tier.disk.percent", "100")
                .set("auto.create.topics.enable", "false")
                .set("log.segment.delete.delay.ms", "200")
                .set("remote.log.manager.task.interval.ms", "100")
                .set("remote.log.manager.task.retry.backoff.max.ms", "1000");
    }

    /** Creates it on these brokers. Settings are given as {@code name=value}. */
    public static TieredTopic create(
            OttlaCluster cluster, Admin admin, String name, List<Integer> replicas, String... settings)
            throws Exception {
        Map<String, String> configs = new HashMap<>(Map.of(
                "remote.storage.enable", "true",
                "segment.bytes", String.valueOf(1 << 20),
                "retention.ms", "-1",
                "local.retention.bytes", "1"));
        configs.putAll(pairs(settings));
        admin.createTopics(List.of(new NewTopic(name, Map.of(0, replicas)).configs(configs)))
                .all()
                .get();
        return new TieredTopic(cluster, admin, name);
    }

    private static Map<String, String> pairs(String... settings) {
        return Stream.of(settings)
                .map(setting -> setting.split("=", 2))
                .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
    }

    public TopicPartition partition() {
        return new TopicPartition(name, 0);
    }

    public void set(String... settings) throws Exception {
        List<AlterConfigOp> changes = pairs(settings).entrySet().stream()
                .map(one -> new AlterConfigOp(new ConfigEntry(one.getKey(), one.getValue()), AlterConfigOp.OpType.SET))
                .toList();
        admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.TOPIC, name), changes))
                .all()
                .get();
    }

    public Producer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(Map.of("batch.size", 64 * 1024, "linger.ms", 5));
        settings.putAll(more);
        settings.put("bootstrap.servers", cluster.bootstrapServers());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Writes the records with these numbers. */
    public TieredTopic write(int from, int to) {
        return write(from, to, number -> System.currentTimeMillis());
    }

    public TieredTopic write(int from, int to, IntToLongFunction timestampMs) {
        try (Producer<String, String> producer = producer(Map.of())) {
            send(producer, from, to, timestampMs);
        }
        return this;
    }

    /** Returns when all are acknowledged. */
    public void send(Producer<String, String> producer, int from, int to, IntToLongFunction timestampMs) {
        List<Future<RecordMetadata>> sent = IntStream.range(from, to)
                .mapToObj(number -> producer.send(
                        new ProducerRecord<>(name, 0, timestampMs.applyAsLong(number), "k" + number, value(number))))
                .toList();
        producer.flush();
        assertThat(sent).allSatisfy(one -> assertThat(one.get().hasOffset()).isTrue());
    }

    private static String value(int number) {
        return String.format(Locale.ROOT, "%07d ", number).repeat(128);
    }

    /** The number of a record, whose whole value must be as it was written. */
    public static int number(ConsumerRecord<String, String> record) {
        int number = Integer.parseInt(record.key().substring(1));
        assertThat(record.value()).isEqualTo(value(number));
        return number;
    }

    public static List<Integer> numbers(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }

    /** A consumer at this offset, which fails and does not skip. */
    public Consumer<String, String> consumerAt(long offset, IsolationLevel isolation) {
        return consumerAt(offset, Map.of("fetch.max.wait.ms", 100, "isolation.level", isolation.toString()));
    }

    public Consumer<String, String> consumerAt(long offset, Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.putAll(Map.of("bootstrap.servers", cluster.bootstrapServers(), "auto.offset.reset", "none"));
        Consumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer());
        consumer.assign(List.of(partition()));
        consumer.seek(partition(), offset);
        return consumer;
    }

    /** The numbers of the committed records from this offset to the end. */
    public List<Integer> readFrom(long offset) {
        try (Consumer<String, String> consumer = consumerAt(offset, IsolationLevel.READ_COMMITTED)) {
            return readTo(consumer, consumer.endOffsets(List.of(partition())).get(partition()));
        }
    }

    public List<Integer> readTo(Consumer<String, String> consumer, long end) {
        List<Integer> numbers = new ArrayList<>();
        await().atMost(PATIENCE)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> {
                    consumer.poll(Duration.ofMillis(100)).forEach(record -> numbers.add(number(record)));
                    return consumer.position(partition()) >= end;
                });
        return numbers;
    }

    public ListOffsetsResult.ListOffsetsResultInfo find(OffsetSpec spec) throws Exception {
        return admin.listOffsets(Map.of(partition(), spec))
                .partitionResult(partition())
                .get();
    }

    public long offset(OffsetSpec spec) throws Exception {
        return find(spec).offset();
    }

    /** Waits until the leader's disk has nothing below this offset. */
    public TieredTopic awaitTrimmedTo(long offset) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> offset(OffsetSpec.earliestLocal()) >= offset);
        return this;
    }

    /** Waits until the store has every record, and the leader's disk none. */
    public TieredTopic flushToStore() throws Exception {
        set("ottla.tier.roll.ms=1", "local.retention.bytes=0");
        awaitTrimmedTo(offset(OffsetSpec.latest()));
        set("ottla.tier.roll.ms=3600000", "local.retention.bytes=1");
        return this;
    }

    public long deleteBefore(long offset) throws Exception {
        return admin.deleteRecords(Map.of(partition(), RecordsToDelete.beforeOffset(offset)))
                .lowWatermarks()
                .get(partition())
                .get()
                .lowWatermark();
    }

    public TopicDescription description() throws Exception {
        return admin.describeTopics(List.of(name)).allTopicNames().get().get(name);
    }

    /** The size of a broker's replica; -1 without one. */
    public long localBytes(int broker) throws Exception {
        return admin.describeLogDirs(List.of(broker)).allDescriptions().get().get(broker).values().stream()
                .flatMap(directory -> Stream.ofNullable(directory.replicaInfos().get(partition())))
                .mapToLong(ReplicaInfo::size)
                .findAny()
                .orElse(-1);
    }

    /** The topic's folder in a store. */
    public Path folderIn(Path store) throws Exception {
        return store.resolve(admin.describeCluster().clusterId().get())
                .resolve(description().topicId().toString());
    }

    /** Damages the middle of a file. */
    public static void flipABit(Path file) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file.toFile(), "rw")) {
            open.seek(open.length() / 2);
            int old = open.read();
            open.seek(open.length() / 2);
            open.write(old ^ 1);
        }
    }

    /** The files below a folder whose names end so, in the order of their names. Files may come and go meanwhile. */
    public static List<Path> files(Path folder, String suffix) {
        File[] children = Objects.requireNonNullElse(folder.toFile().listFiles(), new File[0]);
        return Stream.of(children)
                .sorted()
                .flatMap(child ->
                        child.isDirectory() ? files(child.toPath(), suffix).stream() : Stream.of(child.toPath()))
                .filter(file -> file.toString().endsWith(suffix))
                .toList();
    }
}
