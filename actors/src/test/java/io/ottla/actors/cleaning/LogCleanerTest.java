package io.ottla.actors.cleaning;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.health.Warnings;
import io.ottla.actors.health.WorkWatch;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.partition.AppendReply;
import io.ottla.actors.partition.Images;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionActor;
import io.ottla.actors.partition.PartitionEvents;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.partition.Replication;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.actors.time.ClusterClock;
import io.ottla.actors.time.Uptime;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.stream.StreamSupport;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogCleanerTest {
    private static final int NODE = 1;
    private static final LogConfig COMPACTED = LogConfig.builder()
            .segmentBytes(2_000)
            .fileDeleteDelayMs(0)
            .cleanupPolicy(Set.of(CleanupPolicy.COMPACT))
            .build();

    @TempDir
    Path folder;

    private final ActorTestKit kit = ActorTestKit.create();
    private final PartitionRegistry partitions = new PartitionRegistry();
    private final CompletableFuture<LogDirectory> failedDirectory = new CompletableFuture<>();
    private volatile MetadataImage image = MetadataImage.EMPTY;
    private volatile long behindMs;
    private final InstantSource own = () -> Instant.now().minusMillis(behindMs);
    private final ClusterClock clock = new ClusterClock(own.withZone(ZoneOffset.UTC), Uptime::ms);
    private LogDirectory directory;

    @BeforeEach
    void openDirectory() {
        directory = LogDirectory.open(Disk.real(), folder, LogDirectoryOptions.DEFAULT);
    }

    @AfterEach
    void shutDown() {
        kit.shutdownTestKit();
        directory.close();
    }

    @Test
    void compactsLeadersAndFollowersAndOnlyCompactedTopics() throws Exception {
        PartitionHandle leader = leading("led", COMPACTED);
        PartitionHandle follower = leading("followed", COMPACTED);
        PartitionHandle deleting = leading(
                "deleting",
                COMPACTED.toBuilder()
                        .cleanupPolicy(Set.of(CleanupPolicy.DELETE))
                        .build());
        for (PartitionHandle each : List.of(leader, follower, deleting)) {
            fill(each);
        }
        follower.tell(new Partition.Follow(Images.of(2, 2, 2, List.of(NODE, 2), List.of(2))));
        long before = size(deleting);

        start("log.cleaner.threads", "2");

        await().until(() -> size(leader) < before / 2 && size(follower) < before / 2);
        assertThat(size(deleting)).isEqualTo(before);
        append(leader, "k");
    }

    @Test
    void aTombstoneOutlastsAClockThatWasBehind() throws Exception {
        PartitionHandle table =
                leading("table", COMPACTED.toBuilder().minCleanableDirtyRatio(0).build());
        image = MetadataReplay.replay(
                image,
                List.of(new MetadataEvent.TopicCreated("table", table.id().topicId(), 1, List.of(List.of(NODE)))));
        clock.heard(System.currentTimeMillis());
        behindMs = Duration.ofDays(3).toMillis();
        append(table, new SimpleRecord(1L, new byte[1], null));
        start("log.cleaner.threads", "1");
        fillAndAwaitCompaction(table);

        behindMs = 0;
        for (int round = 0; round < 3; round++) {
            fillAndAwaitCompaction(table);
        }

        assertThat(hasTombstone()).isTrue();
    }

    @Test
    void aTombstoneStaysUntilAllReplicasAreInSync() throws Exception {
        PartitionHandle table = leading(
                "table",
                COMPACTED.toBuilder()
                        .deleteRetentionMs(0)
                        .minCleanableDirtyRatio(0)
                        .build());
        Uuid id = table.id().topicId();
        MetadataImage whole = MetadataReplay.replay(
                image, List.of(new MetadataEvent.TopicCreated("table", id, 2, List.of(List.of(NODE, 2)))));
        image = MetadataReplay.replay(
                whole,
                new MetadataEvent.PartitionsChanged(
                        List.of(new MetadataEvent.PartitionChange(id, 0, NODE, false, List.of(NODE)))));
        append(table, new SimpleRecord(1L, new byte[1], null));
        start("log.cleaner.threads", "1");

        // The first compaction gives the tombstone its horizon, and the second would remove it.
        for (int round = 0; round < 3; round++) {
            fillAndAwaitCompaction(table);
        }
        assertThat(hasTombstone()).isTrue();

        image = whole;
        await().until(() -> {
            fillAndAwaitCompaction(table);
            return !hasTombstone();
        });
    }

    private static void fillAndAwaitCompaction(PartitionHandle handle) throws Exception {
        fill(handle);
        await().until(() -> size(handle) < 2L * COMPACTED.segmentBytes());
    }

    private boolean hasTombstone() throws IOException {
        byte[] first = Files.readAllBytes(folder.resolve("table-0").resolve("00000000000000000000.log"));
        return StreamSupport.stream(
                        MemoryRecords.readableRecords(ByteBuffer.wrap(first))
                                .records()
                                .spliterator(),
                        false)
                .anyMatch(record -> !record.hasValue());
    }

    @Test
    void aDamagedLogDoesNotKeepTheOthersWaiting() throws Exception {
        PartitionHandle damaged = leading("damaged", COMPACTED);
        PartitionHandle sound = leading("sound", COMPACTED);
        fill(damaged);
        fill(damaged);
        fill(sound);
        long before = size(damaged);
        damage(folder.resolve("damaged-0").resolve("00000000000000000000.log"));

        start("log.cleaner.threads", "1");

        await().until(() -> size(sound) < before / 4);
        assertThat(size(damaged)).isEqualTo(before);
        append(damaged, "k");
    }

    @Test
    void aFullDiskIsAWarningUntilThereIsRoom() throws Exception {
        InMemoryDisk disk = new InMemoryDisk();
        use(disk);
        PartitionHandle full = leading("full", COMPACTED);
        fill(full);
        long before = size(full);
        disk.setCapacity(disk.usedBytes());

        start("log.cleaner.threads", "1");

        await().until(() -> reasons(full).equals(List.of(WorkWatch.DISK_FULL)));
        disk.setCapacity(Long.MAX_VALUE);
        await().until(() -> reasons(full).isEmpty() && size(full) < before / 2);
    }

    @Test
    void anErrorInOneLogIsAWarningAndDoesNotKeepTheOthersWaiting() throws Exception {
        use(diskWithErrorIn("broken-0"));
        PartitionHandle broken = leading("broken", COMPACTED);
        PartitionHandle sound = leading("sound", COMPACTED);
        fill(broken);
        fill(sound);
        long before = size(sound);

        start("log.cleaner.threads", "1");

        await().until(() -> reasons(broken).equals(List.of("UnsatisfiedLinkError: no codec")));
        await().until(() -> size(sound) < before / 2);
    }

    @Test
    void theWarningEndsWhenTheTopicIsNotCompactedAnyMore() throws Exception {
        PartitionHandle table = leading(
                "table", COMPACTED.toBuilder().compactionVersions(99_999).build());
        fill(table);
        start("log.cleaner.dedupe.buffer.size", "1048576");
        await().until(() -> reasons(table).toString().contains("holds no key"));

        table.tell(new Partition.Configure(
                new PartitionActor.Settings(LogConfig.DEFAULT, new ReplicationRules(1, 30_000))));

        await().until(() -> reasons(table).isEmpty());
    }

    @Test
    void theThirdVoidAttemptInARowIsAWarning() {
        PartitionHandle changing = leading("changing", COMPACTED);
        Claims claims = new Claims(Uptime::ms, new WorkWatch());

        claims.wasVoid(changing, Duration.ZERO);
        claims.wasVoid(changing, Duration.ZERO);
        assertThat(reasons(changing)).isEmpty();
        claims.wasVoid(changing, Duration.ZERO);

        assertThat(reasons(changing)).singleElement().asString().contains("no attempt completes");
        assertThat(claims.claimDirtiest(partitions.all(), 0, Duration.ZERO))
                .as("the retry of a log that is not due")
                .contains(changing);
    }

    @Test
    void aCleanerThatIsOffIsAWarningWhileTheNodeHasACompactedLog() {
        PartitionHandle table = leading("table", COMPACTED);
        Warnings warnings = Warnings.of(kit.system());

        start("log.cleaner.threads", "0");

        await().until(() -> warnings.current().toString().contains("turns it off"));
        partitions.remove(table);
        await().until(() -> warnings.current().isEmpty());
    }

    @Test
    void anInternalTopicWithRetentionIsAWarning() {
        leading("__consumer_offsets", LogConfig.builder().build());
        leading("__transaction_state", COMPACTED);
        leading("__share_group_state", LogConfig.builder().retentionMs(-1).build());
        leading("orders", LogConfig.builder().build());
        await().until(() -> partitions.all().stream().allMatch(replica -> replica.view() != null));
        List<String> found = new ArrayList<>();

        new CleanerWarnings(partitions, BrokerSettings::defaults, new WorkWatch())
                .look(0, finding -> found.add(finding.toString()));

        assertThat(found).singleElement().asString().contains("__consumer_offsets", "cleanup.policy=compact");
    }

    @Test
    void aTransactionThatOutlivesEveryTimeoutIsAWarning() throws Exception {
        PartitionHandle held = leading("held", COMPACTED);
        MemoryRecords records = MemoryRecords.withTransactionalRecords(
                Compression.NONE, 7L, (short) 0, 0, new SimpleRecord(1L, new byte[1], new byte[1]));
        held.tell(new Partition.Append(records, (short) 1, AppendOrigin.CLIENT, -1, reply -> {}));
        await().until(() -> held.view().log().highWatermark() == 1);
        CleanerWarnings source = new CleanerWarnings(partitions, BrokerSettings::defaults, new WorkWatch());
        List<Finding> findings = new ArrayList<>();

        source.look(0, findings::add);
        source.look(Duration.ofMinutes(20).toMillis(), findings::add);
        assertThat(findings).isEmpty();
        source.look(Duration.ofMinutes(21).toMillis(), findings::add);

        assertThat(findings).extracting(Finding::subject).containsExactly("held-0");
    }

    @Test
    void aLogThatCannotBeReadDoesNotKeepTheOthersFromBeingLookedAt() throws Exception {
        PartitionHandle unreadable = leading(
                "unreadable",
                COMPACTED.toBuilder().maxCompactionLagMs(3_600_000).build());
        PartitionHandle sound = leading("sound", COMPACTED);
        fill(unreadable);
        fill(sound);
        long before = size(sound);
        Path sealed = folder.resolve("unreadable-0").resolve("00000000000000000000.log");
        Files.write(sealed, Arrays.copyOf(Files.readAllBytes(sealed), 10));

        start("log.cleaner.threads", "1");

        await().until(() -> size(sound) < before / 2);
    }

    @Test
    void stopsInTheMiddleOfItsWork() throws Exception {
        PartitionHandle slow = leading("slow", COMPACTED);
        fill(slow);
        long before = size(slow);
        ActorRef<LogCleaner.Command> cleaner = start("log.cleaner.io.max.bytes.per.second", "1");
        CompletableFuture<Boolean> stopped = new CompletableFuture<>();

        cleaner.tell(new LogCleaner.Stop(stopped::complete));

        assertThat(stopped.get(10, TimeUnit.SECONDS)).isTrue();
        assertThat(size(slow)).isEqualTo(before);
    }

    @Test
    void aFailedFsyncDuringCompactionFailsTheDirectory() throws Exception {
        InMemoryDisk disk = new InMemoryDisk();
        use(disk);
        fill(leading("failing", COMPACTED));
        disk.failNextForceOf(".cleaned");

        start("log.cleaner.threads", "1");

        assertThat(failedDirectory.get(10, TimeUnit.SECONDS)).isSameAs(directory);
    }

    private void use(Disk disk) {
        directory.close();
        directory = LogDirectory.open(disk, folder, LogDirectoryOptions.DEFAULT);
    }

    /** The real disk, except that a compaction in this folder meets an Error when it creates its first file. */
    private static Disk diskWithErrorIn(String partition) {
        InvocationHandler calls = (proxy, method, arguments) -> {
            if (method.getName().equals("open") && arguments[0].toString().matches(".*" + partition + ".*cleaned")) {
                throw new UnsatisfiedLinkError("no codec");
            }
            try {
                return method.invoke(Disk.real(), arguments);
            } catch (InvocationTargetException thrown) {
                throw thrown.getCause();
            }
        };
        return (Disk) Proxy.newProxyInstance(Disk.class.getClassLoader(), new Class<?>[] {Disk.class}, calls);
    }

    private static List<String> reasons(PartitionHandle replica) {
        List<String> reasons = new ArrayList<>();
        replica.work().look(replica.id().topicPartition(), Uptime.ms(), found -> reasons.add(found.reason()));
        return reasons;
    }

    private ActorRef<LogCleaner.Command> start(String name, String value) {
        BrokerSettings settings =
                BrokerSettings.of(Map.of("node.id", "1", "log.cleaner.backoff.ms", "50", name, value));
        return kit.spawn(LogCleaner.create(partitions, () -> image, () -> settings, clock));
    }

    private PartitionHandle leading(String topic, LogConfig config) {
        PartitionHandle handle =
                new PartitionHandle(new TopicIdPartition(Uuid.randomUuid(), new TopicPartition(topic, 0)));
        handle.bind(kit.spawn(PartitionActor.create(
                NODE,
                handle,
                directory,
                new PartitionActor.Settings(config, new ReplicationRules(1, 30_000)),
                CompletableFuture.completedFuture(true),
                new PartitionActor.DiskThreads(ForkJoinPool.commonPool(), ForkJoinPool.commonPool()),
                Replication.ALONE,
                new Events(),
                Clock.systemUTC())));
        partitions.add(handle);
        handle.tell(new Partition.Lead(Images.of(NODE, 1, 1, List.of(NODE), List.of(NODE))));
        await().until(() -> handle.leadingView() != null);
        return handle;
    }

    private static void fill(PartitionHandle handle) throws Exception {
        for (int i = 0; i < 200; i++) {
            append(handle, "k" + i % 5);
        }
    }

    private static void append(PartitionHandle handle, String key) throws Exception {
        append(
                handle,
                new SimpleRecord(
                        System.currentTimeMillis(),
                        key.getBytes(StandardCharsets.UTF_8),
                        "some value".getBytes(StandardCharsets.UTF_8)));
    }

    private static void append(PartitionHandle handle, SimpleRecord record) throws Exception {
        MemoryRecords records = MemoryRecords.withRecords(Compression.NONE, record);
        CompletableFuture<AppendReply> reply = new CompletableFuture<>();
        handle.tell(new Partition.Append(records, (short) 1, AppendOrigin.CLIENT, -1, reply::complete));
        assertThat(reply.get(10, TimeUnit.SECONDS)).isInstanceOf(AppendReply.Accepted.class);
    }

    private static long size(PartitionHandle handle) {
        return handle.view().log().sizeInBytes();
    }

    private static void damage(Path file) throws IOException {
        byte[] content = Files.readAllBytes(file);
        content[65] ^= 1;
        Files.write(file, content);
    }

    private final class Events implements PartitionEvents {
        @Override
        public void directoryFailed(LogDirectory failed, Throwable cause) {
            failedDirectory.complete(failed);
        }
    }
}
