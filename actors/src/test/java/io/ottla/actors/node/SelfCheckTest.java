package io.ottla.actors.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.StallReport;
import io.ottla.actors.membership.PeerProbe;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.MetadataUpdate;
import io.ottla.actors.partition.IsrProposals;
import io.ottla.actors.partition.LeaderFeed;
import io.ottla.actors.partition.LeaderFeeds;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionEvents;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.partition.Replication;
import io.ottla.actors.partition.readers.FollowerSession;
import io.ottla.actors.remote.ClusterGate;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.actors.time.ClusterClock;
import io.ottla.actors.time.Uptime;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.WatchedDisk;
import io.ottla.storage.simulated.FileAccess;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Safety rules M11 and M12 on node 1, which has two log directories. It leads partition 0 with the followers 2 and 3, and partition 1
 * alone.
 */
@Tag("nodes")
@Tag("part:cluster")
class SelfCheckTest {
    private static final long STALL_MS = 7_500;
    private static final Uuid TOPIC = Uuid.randomUuid();
    private static final UUID PROCESS = UUID.randomUUID();

    private final InMemoryDisk first = new InMemoryDisk();
    private final CompletableFuture<Boolean> diskWorks = new CompletableFuture<>();
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final Map<Integer, Long> silentLeaders = new HashMap<>();
    private final ControllerContact contact = new ControllerContact(
            PROCESS, new ClusterGate(), epoch -> false, new ClusterClock(Clock.systemUTC(), Uptime::ms));
    private final Queue<Runnable> steps = new ConcurrentLinkedQueue<>();
    private ActorRef<NodeActor.Command> node;
    private boolean portsAreClosed;
    private ActorTestKit kit;
    private BrokerParts parts;
    private LocalReplicas replicas;
    private SelfCheck check;
    private long nowMs;

    @BeforeEach
    void start(@TempDir Path folder) {
        kit = ActorTestKit.create(NodeConfig.of("127.0.0.1", 0, folder, 2));
        Disks disks = new Disks(
                List.of(
                        LogDirectory.open(first, Path.of("/first"), LogDirectoryOptions.DEFAULT),
                        LogDirectory.open(new InMemoryDisk(), Path.of("/second"), LogDirectoryOptions.DEFAULT)),
                1);
        parts = new BrokerParts(
                new MetadataCache(),
                new PartitionRegistry(),
                new LiveSettings(1, BrokerSettings.defaults()),
                disks,
                new Replication(new Leaders(), IsrProposals.NONE, Replication.ALONE.brokers()),
                new Coordinators(),
                deleted -> {},
                new CompletableFuture<>(),
                new ClusterClock(Clock.systemUTC(), Uptime::ms));
        for (int id = 1; id <= 3; id++) {
            publish(new MetadataEvent.BrokerRegistered(
                    id,
                    UUID.randomUUID(),
                    "host",
                    9092,
                    Optional.empty(),
                    NodeAddress.UNKNOWN,
                    new UUID(0, id),
                    List.of()));
            publish(new MetadataEvent.BrokerUnfenced(id));
        }
        publish(new MetadataEvent.TopicCreated("orders", TOPIC, 3, List.of(List.of(1, 2, 3), List.of(1))));
        node = kit.spawn(Behaviors.<NodeActor.Command>setup(context -> {
            replicas = new LocalReplicas(context, 1, parts);
            applyImage();
            return Behaviors.receiveMessage(command -> {
                for (Runnable step = steps.poll(); step != null; step = steps.poll()) {
                    step.run();
                }
                return Behaviors.same();
            });
        }));
        await().until(() -> events.size() == 2);
        events.clear();
        check = new SelfCheck(1, parts, contact, new Ports());
        nowMs = Uptime.ms();
    }

    @AfterEach
    void stop() {
        diskWorks.complete(true);
        kit.shutdownTestKit();
    }

    @Test
    void aHungDirectoryIsReportedWithItsReplicasAndWarnedOfUntilItWorks() {
        hangFirstDirectory();
        run(STALL_MS - 500);
        assertThat(contact.stalls()).isEmpty();

        run(1_000);

        assertThat(contact.stalls())
                .contains(
                        new StallReport(StallReport.Disks.SOME, List.of(new StallReport.Replica(TOPIC, 0)), List.of()));
        assertThat(warnings()).singleElement().asString().contains("writing /first/", "for 7 s");
        diskWorks.complete(true);
        await().until(() -> {
            run(500);
            return contact.stalls().isEmpty();
        });
        assertThat(warnings()).isEmpty();
    }

    @Test
    void aReplicaOfAHungDirectoryRefusesWritesOnlyWhileItHangsItself() {
        hangFirstDirectory();
        for (long passedMs = 0; passedMs < 2 * STALL_MS; passedMs += 500) {
            run(500);
            awaitCommandsOf(replica(0));
            assertThat(replica(0).isStalled()).isFalse();
        }

        replica(0).tell(new Partition.Ping(diskWorks::join));
        run(2_000);

        assertThat(List.of(replica(0).isStalled(), replica(1).isStalled())).containsExactly(true, false);
        diskWorks.complete(true);
        await().until(() -> {
            run(500);
            return !replica(0).isStalled();
        });
    }

    private static void awaitCommandsOf(PartitionHandle replica) {
        CompletableFuture<Boolean> reached = new CompletableFuture<>();
        replica.tell(new Partition.Ping(() -> reached.complete(true)));
        reached.join();
    }

    @Test
    void aLogThatAQuietDiskDoesNotCreateIsAStallAndItsClientsAreSentAway() {
        CompletableFuture<Boolean> hangs = new CompletableFuture<>();
        first.beforeNext(FileAccess.OPEN, "fresh-0/partition.metadata", file -> {
            hangs.complete(true);
            diskWorks.join();
        });
        Uuid topic = Uuid.randomUuid();
        steps.add(() -> {
            publish(new MetadataEvent.TopicCreated("fresh", topic, 3, List.of(List.of(1, 2, 3))));
            applyImage();
        });
        node.tell(new NodeActor.ReplicaClosed(replica(1)));
        hangs.join();
        await().until(() -> parts.partitions().find(new TopicPartition("fresh", 0)) != null);
        PartitionHandle fresh = parts.partitions().find(new TopicPartition("fresh", 0));

        run(STALL_MS + 2_000);

        assertThat(contact.stalls().orElseThrow().replicas()).contains(new StallReport.Replica(topic, 0));
        assertThat(fresh.isStalled()).isTrue();
        publish(new MetadataEvent.PartitionsChanged(
                List.of(new MetadataEvent.PartitionChange(topic, 0, 2, true, List.of(2, 3)))));
        run(500);
        assertThat(fresh.sendsClientsAway()).isTrue();
    }

    @Test
    void aReplicaThatWaitsForItsPredecessorsDeletionOnAHungDirectoryIsReported() {
        hangFirstDirectory();
        Uuid again = Uuid.randomUuid();
        CompletableFuture<Boolean> applied = new CompletableFuture<>();
        steps.add(() -> {
            // It fills the first directory, so that the new replica gets the second.
            publish(new MetadataEvent.TopicCreated("other", Uuid.randomUuid(), 1, List.of(List.of(1))));
            applyImage();
            publish(new MetadataEvent.TopicDeleted(TOPIC));
            publish(new MetadataEvent.TopicCreated("orders", again, 3, List.of(List.of(1, 2, 3))));
            applyImage();
            applied.complete(true);
        });
        node.tell(new NodeActor.ReplicaClosed(replica(1)));
        applied.join();
        await().until(() -> Path.of("/second").equals(replica(0).directory()));

        run(STALL_MS + 500);

        assertThat(contact.stalls().orElseThrow().replicas()).containsExactly(new StallReport.Replica(again, 0));
    }

    @Test
    void aDirectoryWhoseCallsKeepTakingSecondsIsStalledUntilItHasBeenQuickForAsLong() {
        slowCalls(30, 500);
        slowCalls(2, 6_000);
        assertThat(contact.stalls()).isEmpty();

        slowCalls(4, 3_000);

        assertThat(contact.stalls().orElseThrow().replicas()).containsExactly(new StallReport.Replica(TOPIC, 0));
        run(STALL_MS);
        assertThat(warnings()).singleElement().asString().contains("is slow", "writing /first/");
        run(STALL_MS);
        assertThat(contact.stalls()).isEmpty();
    }

    @Test
    void aLongHangDoesNotCountAsSlownessOnceItHasEnded() {
        slowCalls(1, 60_000);

        run(500);

        assertThat(contact.stalls()).isEmpty();
    }

    private void applyImage() {
        replicas.update(
                parts.metadata().image(),
                new MetadataUpdate.ImageLoaded(1, parts.metadata().image()),
                true);
    }

    private void slowCalls(int count, long eachMs) {
        LogDirectory directory =
                parts.disks().find(Path.of("/first")).orElseThrow().directory();
        Disk watched = new WatchedDisk(first, directory.watch());
        for (int call = 0; call < count; call++) {
            first.beforeNext(FileAccess.WRITE, "slow.tmp", file -> run(eachMs));
            assertThatCode(() -> AtomicFile.replace(watched, Path.of("/first/slow"), "x"))
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void aPauseOfTheProcessIsNeitherAStallNorIsolation() {
        hangFirstDirectory();
        silentLeaders.put(2, nowMs);
        run(1_000);

        nowMs += 60_000;
        run(1_000);

        assertThat(contact.stalls()).isEmpty();
        assertThat(parts.partitions().isolatedLeaders()).isZero();
    }

    @Test
    void aHungLeaderThatWasReplacedSendsItsClientsAwayAndEndsItsCoordinator() {
        hangFirstDirectory();
        publish(new MetadataEvent.PartitionsChanged(
                List.of(new MetadataEvent.PartitionChange(TOPIC, 0, 2, true, List.of(2, 3)))));

        run(2 * STALL_MS);

        assertThat(replica(0).view().leads()).isFalse();
        assertThat(replica(1).sendsClientsAway()).isFalse();
        assertThat(events).containsExactly("0 resigned");
    }

    @Test
    void aReplicaThatWasElectedWhileItHungSendsItsClientsAwayToo() {
        replica(0).tell(new Partition.StopLeading(Integer.MAX_VALUE));
        await().until(() -> !replica(0).view().leads());
        hangFirstDirectory();
        publish(new MetadataEvent.PartitionsChanged(
                List.of(new MetadataEvent.PartitionChange(TOPIC, 0, 2, true, List.of(2, 3)))));

        run(STALL_MS + 500);

        assertThat(replica(0).sendsClientsAway()).isTrue();
    }

    @Test
    void aMovedReplicaRunsOnTheThreadsOfItsNewDirectory() {
        CompletableFuture<Boolean> applied = new CompletableFuture<>();
        steps.add(() -> {
            replicas.moved(
                    replica(0),
                    parts.disks().find(Path.of("/second")).orElseThrow().directory());
            applied.complete(true);
        });
        node.tell(new NodeActor.ReplicaClosed(replica(1)));
        applied.join();

        await().until(() -> {
            CompletableFuture<String> thread = new CompletableFuture<>();
            replica(0)
                    .tell(new Partition.DescribeProducers(
                            answer -> thread.complete(Thread.currentThread().getName())));
            return thread.join().contains(Disks.DISPATCHER_PREFIX + 1);
        });
    }

    @Test
    void aLeaderIsUnreachableOnlyAfterOneUnbrokenSilence() {
        silentLeaders.put(2, nowMs);
        silentLeaders.put(3, nowMs);
        run(STALL_MS / 2);
        silentLeaders.put(3, nowMs);

        run(STALL_MS / 2 + 1_000);

        assertThat(contact.stalls().orElseThrow().unreachable()).containsExactly(2);
    }

    @Test
    void aLeaderIsLostOnlyIfItStillLeadsAfterASecondStall() {
        silentLeaders.put(2, nowMs);
        silentLeaders.put(3, nowMs);
        run(STALL_MS + 1_000);
        assertThat(contact.lostLeaders()).isEmpty();

        silentLeaders.remove(3);
        run(STALL_MS);
        assertThat(contact.lostLeaders()).containsExactly(2);

        silentLeaders.clear();
        run(1_000);
        assertThat(contact.lostLeaders()).isEmpty();
    }

    @Test
    void aLeaderThatHearsNobodyIsIsolatedUntilAFollowerFetches() {
        run(STALL_MS - 500);
        assertThat(replica(0).sendsClientsAway()).isFalse();

        run(1_000);

        assertThat(replica(0).leadingView()).isNull();
        assertThat(replica(1).sendsClientsAway()).isFalse();
        assertThat(parts.partitions().isolatedLeaders()).isEqualTo(1);

        replica(0).listen(new Fetching(3, nowMs));
        run(500);

        assertThat(parts.partitions().isolatedLeaders()).isZero();
        assertThat(events).containsExactly("0 resigned", "0 leads");
    }

    @Test
    void aLeaderWhoseFollowersHaveEndedServesOn() {
        portsAreClosed = true;

        run(2 * STALL_MS);

        assertThat(events).isEmpty();
        assertThat(contact.closedBrokers()).containsExactlyInAnyOrder(2, 3);
    }

    private void hangFirstDirectory() {
        CompletableFuture<Boolean> hangs = new CompletableFuture<>();
        first.beforeNext(FileAccess.WRITE, "", file -> {
            hangs.complete(true);
            diskWorks.join();
        });
        // A call to the second disk would look hung too, because the test's time passes at once.
        DiskOfNode disk = parts.disks().find(Path.of("/first")).orElseThrow();
        disk.threads().disk().execute(disk.work()::checkpoint);
        hangs.join();
    }

    private void run(long forMs) {
        for (long endMs = nowMs + forMs; nowMs < endMs; ) {
            nowMs += 500;
            check.look(nowMs);
        }
    }

    private List<String> warnings() {
        List<String> reasons = new ArrayList<>();
        parts.disks().look(Uptime.ms(), finding -> reasons.add(finding.reason()));
        return reasons;
    }

    private PartitionHandle replica(int partition) {
        return parts.partitions().find(new TopicPartition("orders", partition));
    }

    private void publish(MetadataEvent event) {
        parts.metadata().publish(MetadataReplay.replay(parts.metadata().image(), event));
    }

    private record Fetching(int follower, long heardAtMs) implements FollowerSession {
        @Override
        public long logStartOffset() {
            return 0;
        }

        @Override
        public void changed() {}
    }

    private final class Coordinators implements PartitionEvents {
        @Override
        public void leading(PartitionHandle partition, int leaderEpoch) {
            events.add(partition.id().partition() + " leads");
        }

        @Override
        public void resigned(PartitionHandle partition) {
            events.add(partition.id().partition() + " resigned");
        }
    }

    private final class Leaders implements LeaderFeeds {
        @Override
        public LeaderFeed open(int leader, int leaderEpoch, PartitionHandle follower) {
            return LeaderFeed.NONE;
        }

        @Override
        public Map<Integer, Long> silentLeaders() {
            return silentLeaders;
        }
    }

    private final class Ports implements PeerProbe {
        @Override
        public CompletionStage<Boolean> gone(NodeAddress kafka, NodeAddress control) {
            return gone(control);
        }

        @Override
        public CompletionStage<Boolean> gone(NodeAddress control) {
            return CompletableFuture.completedFuture(portsAreClosed);
        }
    }
}
