package io.ottla.multinode.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.S3Server;
import io.ottla.multinode.harness.SmallDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A topic with {@code remote.storage.enable=true} and no other setting outgrows the disks, while nodes are killed. */
@Tag("system")
@Tag("part:tier")
class SmallDisksIT {
    private static final String TOPIC = "large";
    private static final int TIMES_THE_DISK = Boolean.getBoolean("ottla.long") ? 10 : 3;
    private static final int PARTITIONS = 3;
    private static final int RECORD_BYTES = 8192;
    private static final int RECORDS_PER_MIB = (1 << 20) / RECORD_BYTES;
    private static final NodeSettings SETTINGS =
            NodeSettings.named("SmallDisksIT").with("remote.log.storage.system.enable", "true");

    @TempDir
    Path folder;

    @Test
    void oneNodeWithADirectory() {
        int mebibytes = 64;
        NodeSettings settings = SETTINGS.with("ottla.tier.url", folder.toUri().toString());
        try (SmallDisk disk = SmallDisk.mount(mebibytes);
                OttlaProcess node = OttlaProcess.start(settings.withData(disk.folder("data")))) {
            Runnable kill = () -> {
                node.kill9();
                node.restart();
            };
            writeAndReadBack(node.bootstrap(), 1, mebibytes, List.of(kill), List.of());
            node.closeAndForget();
        }
    }

    /** The store is a link, which leads to an empty folder during the outage. */
    @Test
    void aDiskThatFillsDuringAnOutageIsFreedWhenTheStoreReturns() throws IOException {
        Path bucket = Files.createDirectory(folder.resolve("bucket"));
        NodeSettings settings = SETTINGS.with("ottla.tier.url", "file://" + mount(bucket));
        try (SmallDisk disk = SmallDisk.mount(64);
                OttlaProcess node = OttlaProcess.start(settings.withData(disk.folder("data")))) {
            createTopic(node.bootstrap(), 1);
            mount(Files.createDirectory(folder.resolve("empty")));
            int records = writeUntilRefused(node.bootstrap());
            assertThat(records).isGreaterThan(32 * RECORDS_PER_MIB);
            node.kill9();
            node.restart();

            mount(bucket);

            write(node.bootstrap(), records, records + 64 * RECORDS_PER_MIB, 32 * RECORDS_PER_MIB, Schedule.NONE);
            read(node.bootstrap(), records + 64 * RECORDS_PER_MIB, Schedule.NONE);
            node.closeAndForget();
        }
    }

    @Test
    void aWriterThatIsFasterThanTheStoreIsRefusedAndTheWarningSaysWhy() throws IOException {
        NodeSettings settings = SETTINGS.with("ottla.tier.url", folder.toUri().toString())
                .with("remote.log.manager.copy.max.bytes.per.second", "10000");
        try (SmallDisk disk = SmallDisk.mount(64);
                OttlaProcess node = OttlaProcess.start(settings.withData(disk.folder("data")))) {
            createTopic(node.bootstrap(), 1);
            Path stray = Files.createDirectory(disk.folder("data").resolve("data/old-0." + "0".repeat(32) + "-stray"));
            Files.write(stray.resolve("0.log"), new byte[2 << 20]);
            int records = writeUntilRefused(node.bootstrap());

            Awaitility.await()
                    .atMost(ClusterOfProcesses.WITHIN)
                    .untilAsserted(() -> assertThat(node.readiness().body())
                            .contains("producers are faster than the store", "*-stray take 2 MiB"));
            read(node.bootstrap(), records, Schedule.NONE);
            node.closeAndForget();
        }
    }

    /** Both disks rest above the mark up to which the balancer fills one. */
    @Test
    @Tag("long")
    void aDirectoryIsDrainedIntoOneThatIsFullOfRecordsWhichTheStoreHas() {
        int mebibytes = 256;
        try (SmallDisk first = SmallDisk.mount(mebibytes);
                SmallDisk second = SmallDisk.mount(mebibytes);
                OttlaProcess node = OttlaProcess.start(
                        SETTINGS.with("ottla.tier.url", folder.toUri().toString())
                                .with("log.dirs", first.folder("logs") + "," + second.folder("logs")))) {
            createTopic(node.bootstrap(), 1);
            int records = PARTITIONS * mebibytes * RECORDS_PER_MIB;
            write(node.bootstrap(), 0, records, mebibytes / 2 * RECORDS_PER_MIB, Schedule.NONE);

            Ottla.at(node.bootstrap(), "cluster", "balance", "--drain-dir", "1:" + second.folder("logs"))
                    .output();

            assertThat(second.folder("logs")).isDirectoryNotContaining("glob:**/" + TOPIC + "-?");
            read(node.bootstrap(), records, Schedule.NONE);
            node.closeAndForget();
        }
    }

    private Path mount(Path target) throws IOException {
        Path link = Files.createSymbolicLink(folder.resolve("next"), target);
        return Files.move(link, folder.resolve("store"), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Returns the number of the first record that the full disk has refused. */
    private static int writeUntilRefused(String bootstrap) {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "retries", 0, "linger.ms", 0);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int record = 0; ; record++) {
                var next = new ProducerRecord<byte[], byte[]>(TOPIC, record % PARTITIONS, null, value(record));
                Throwable refusal = catchThrowable(() -> producer.send(next).get());
                if (refusal != null) {
                    assertThat(refusal).hasCauseInstanceOf(KafkaStorageException.class);
                    return record;
                }
            }
        }
    }

    private static void createTopic(String bootstrap, int replicas) {
        JavaClients.createTopic(
                bootstrap,
                new NewTopic(TOPIC, PARTITIONS, (short) replicas).configs(Map.of("remote.storage.enable", "true")));
    }

    @Test
    @Tag("long")
    void threeNodesWithS3() throws IOException {
        int mebibytes = 512;
        try (S3Server s3 = new S3Server(S3Server.Program.MINIO, folder);
                SmallDisk first = SmallDisk.mount(mebibytes);
                SmallDisk second = SmallDisk.mount(mebibytes);
                SmallDisk third = SmallDisk.mount(mebibytes);
                ClusterOfProcesses cluster = ClusterOfProcesses.start(
                        3,
                        SETTINGS.with(s3.settings()),
                        (node, same) -> same.withData(
                                List.of(first, second, third).get(node - 1).folder("data")))) {
            List<Runnable> faults = new ArrayList<>();
            for (OttlaProcess node : cluster.nodes()) {
                faults.add(() -> {
                    cluster.awaitAllInSync(TOPIC);
                    node.kill9();
                });
                faults.add(node::restart);
            }
            faults.add(() -> outage(s3, cluster));
            writeAndReadBack(cluster.bootstrap(), 3, mebibytes, faults, faults.subList(0, 4));
            cluster.closeAndForget();
        }
    }

    /** The store is away until a node warns of it. */
    private static void outage(S3Server s3, ClusterOfProcesses cluster) {
        s3.stop();
        Awaitility.await("the warning")
                .atMost(ClusterOfProcesses.WITHIN)
                .until(() -> cluster.nodes().stream()
                        .anyMatch(node -> node.readiness().body().contains("store")));
        try {
            s3.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The faults are spread evenly over the writing, and over the reading. */
    private static void writeAndReadBack(
            String bootstrap, int replicas, int diskMiB, List<Runnable> whileWriting, List<Runnable> whileReading) {
        createTopic(bootstrap, replicas);
        int records = TIMES_THE_DISK * diskMiB * RECORDS_PER_MIB;
        write(bootstrap, 0, records, diskMiB / 2 * RECORDS_PER_MIB, new Schedule(whileWriting, records));
        read(bootstrap, records, new Schedule(whileReading, records));
    }

    private record Schedule(List<Runnable> faults, int records) {
        static final Schedule NONE = new Schedule(List.of(), Integer.MAX_VALUE - 1);

        void reached(int record) {
            int distance = records / (faults.size() + 1) + 1;
            if (record > 0 && record % distance == 0) {
                faults.get(record / distance - 1).run();
            }
        }
    }

    /** No disk holds what a writer sends who stays faster than the store. */
    private static void awaitStore(Admin admin, int written, int mostBehind) {
        Map<TopicPartition, OffsetSpec> asked = IntStream.range(0, PARTITIONS)
                .boxed()
                .collect(Collectors.toMap(
                        number -> new TopicPartition(TOPIC, number), number -> OffsetSpec.latestTiered()));
        Awaitility.await("the store to have most of " + written + " records")
                .atMost(ClusterOfProcesses.WITHIN)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(50))
                .until(() -> JavaClients.get(admin.listOffsets(asked).all()).values().stream()
                                .mapToLong(found -> found.offset() + 1)
                                .sum()
                        >= written - mostBehind);
    }

    private static void write(String bootstrap, int first, int records, int mostBehind, Schedule schedule) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                bootstrap,
                "batch.size",
                262_144,
                "delivery.timeout.ms",
                300_000,
                "max.block.ms",
                300_000);
        AtomicReference<Exception> failure = new AtomicReference<>();
        try (Producer<byte[], byte[]> producer =
                        new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer());
                Admin admin = JavaClients.admin(bootstrap)) {
            for (int record = first; record < records && failure.get() == null; record++) {
                producer.send(
                        new ProducerRecord<>(TOPIC, record % PARTITIONS, null, value(record)),
                        (stored, error) -> failure.compareAndSet(null, error));
                schedule.reached(record);
                if (record % (4 * RECORDS_PER_MIB) == 0) {
                    awaitStore(admin, record, mostBehind);
                }
            }
        }
        assertThat(failure.get()).isNull();
    }

    private static void read(String bootstrap, int records, Schedule schedule) {
        Map<String, Object> settings = Map.of("bootstrap.servers", bootstrap, "auto.offset.reset", "none");
        long[] next = new long[PARTITIONS];
        try (Consumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(IntStream.range(0, PARTITIONS)
                    .mapToObj(number -> new TopicPartition(TOPIC, number))
                    .toList());
            consumer.assignment().forEach(partition -> consumer.seek(partition, 0));
            for (int read = 0; read < records; ) {
                ConsumerRecords<byte[], byte[]> polled = consumer.poll(ClusterOfProcesses.WITHIN);
                assertThat(polled.count())
                        .as("records after %s", Arrays.toString(next))
                        .isPositive();
                for (ConsumerRecord<byte[], byte[]> record : polled) {
                    assertThat(record.offset()).isEqualTo(next[record.partition()]++);
                    assertThat(Arrays.mismatch(
                                    record.value(), value(record.offset() * PARTITIONS + record.partition())))
                            .isEqualTo(-1);
                    schedule.reached(read++);
                }
            }
            assertThat(consumer.endOffsets(consumer.assignment()))
                    .allSatisfy((partition, end) -> assertThat(end).isEqualTo(next[partition.partition()]));
        }
    }

    private static byte[] value(long number) {
        byte[] value = new byte[RECORD_BYTES];
        new SplittableRandom(number).nextBytes(value);
        return value;
    }
}
