package io.ottla.actors.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.MetadataUpdate;
import io.ottla.actors.partition.PartitionEvents;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.partition.Replication;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.actors.time.ClusterClock;
import io.ottla.actors.time.Uptime;
import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.Disk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalReplicasTest {
    private static final Uuid ORDERS = new Uuid(7, 7);
    private static final MetadataEvent CREATED =
            new MetadataEvent.TopicCreated("orders", ORDERS, 1, List.of(List.of(1)));
    private static final MetadataEvent REGISTERED = new MetadataEvent.BrokerRegistered(
            1, new UUID(1, 1), "localhost", 9092, Optional.empty(), NodeAddress.UNKNOWN, new UUID(0, 0), List.of());

    @TempDir
    Path folder;

    private final ActorTestKit kit = ActorTestKit.create(
            ConfigFactory.parseString("ottla.log-dir-dispatcher-0 { type = Dispatcher, executor = fork-join-executor }")
                    .withFallback(ConfigFactory.parseResources("ottla.conf").withOnlyPath("ottla.partition-mailbox"))
                    .withFallback(ConfigFactory.load()));
    private final PartitionRegistry partitions = new PartitionRegistry();
    private final Set<String> failed = ConcurrentHashMap.newKeySet();
    private Path here;

    @BeforeEach
    void leaveALogBehind() {
        here = folder.resolve("here");
        try (LogDirectory before = LogDirectory.open(Disk.real(), here, LogDirectoryOptions.DEFAULT)) {
            MemoryRecords records = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(new byte[1]));
            AppendResult unused = before.openLog(new TopicPartition("orders", 0), ORDERS, LogConfig.DEFAULT, 0)
                    .appendAsLeader(records, AppendContext.client(0, 0));
        }
    }

    @AfterEach
    void shutDown() {
        kit.shutdownTestKit();
    }

    @Test
    void aLogIsNotDeletedByMetadataThatIsOlderThanItsTopic() {
        try (Disks disks = disks(List.of())) {
            ActorRef<NodeActor.Command> node = kit.spawn(node(disks));

            node.tell(image());
            node.tell(events(CREATED));
            node.tell(events(REGISTERED));

            await().until(() -> isOpen("orders"));
            assertThat(here.resolve("orders-0")).isDirectory();
            stop(node);
        }
    }

    @Test
    void aLogThatTheMetadataDoesNotNameWhenItKnowsThisProcessIsSetAsideAndKept() throws Exception {
        try (Disks disks = disks(List.of())) {
            ActorRef<NodeActor.Command> node = kit.spawn(node(disks));

            node.tell(image());
            node.tell(events(REGISTERED));

            await().until(() -> Files.notExists(here.resolve("orders-0")));
            stop(node);
            assertThat(unclaimed()).hasSize(1);
        }
    }

    @Test
    void aReplicaInAMissingDirectoryDoesNotBeginAnewThoughTheFirstMetadataDidNotNameIt() {
        try (Disks disks = disks(List.of(folder.resolve("missing")))) {
            ActorRef<NodeActor.Command> node = kit.spawn(node(disks));

            node.tell(image());
            node.tell(events(CREATED, created("late")));
            node.tell(events(REGISTERED));
            await().until(() -> isOpen("orders") && failed.contains("late"));
            node.tell(events(created("new")));

            await().until(() -> isOpen("new"));
            assertThat(here.resolve("late-0")).doesNotExist();
            stop(node);
        }
    }

    /** As under a controller of an older version, which elects it all the same. */
    @Test
    void aLostLogIsNotCreatedUntilAnotherReplicaLeads() {
        Uuid id = Uuid.randomUuid();
        try (Disks disks = disks(List.of())) {
            ActorRef<NodeActor.Command> node = kit.spawn(node(disks));

            node.tell(
                    events(CREATED, new MetadataEvent.TopicCreated("lost", id, 2, List.of(List.of(1, 2))), REGISTERED));
            await().until(() -> isOpen("orders") && failed.contains("lost"));
            assertThat(here.resolve("lost-0")).doesNotExist();

            node.tell(events(new MetadataEvent.PartitionsChanged(
                    List.of(new MetadataEvent.PartitionChange(id, 0, 2, true, List.of(2))))));
            await().until(() -> Files.isDirectory(here.resolve("lost-0")));
            stop(node);
        }
    }

    @Test
    void aPartitionThatComesBackTheMomentItLeftIsServedAgain() {
        try (Disks disks = disks(List.of())) {
            ActorRef<NodeActor.Command> node = kit.spawn(node(disks));
            node.tell(image());
            node.tell(events(CREATED, REGISTERED));
            await().until(() -> isOpen("orders"));
            PartitionHandle first = partitions.find(new TopicPartition("orders", 0));

            for (int epoch = 1; epoch < 20; epoch += 2) {
                node.tell(events(assigned(2)));
                node.tell(events(assigned(1)));
            }

            await().until(() -> partitions.find(new TopicPartition("orders", 0)) != first && isOpen("orders"));
            assertThat(here.resolve("orders-0")).isDirectory();
            stop(node);
        }
    }

    /** As after a start with a journal from a backup: it was running when it got the image. */
    @Test
    void aLogThatALaterImageDoesNotNameIsKeptToo() throws Exception {
        try (Disks disks = disks(List.of())) {
            ActorRef<NodeActor.Command> node = kit.spawn(node(disks));
            node.tell(image());
            node.tell(events(CREATED, REGISTERED));
            await().until(() -> isOpen("orders"));

            node.tell(image());

            await().until(() -> unclaimed().size() == 1);
            stop(node);
        }
    }

    @Test
    void theNodeFailsWhenAPartitionActorStops() {
        try (Disks disks = disks(List.of(folder.resolve("missing")))) {
            ActorRef<NodeActor.Command> node = kit.spawn(node(disks));

            node.tell(events(created("crashing"), REGISTERED));

            kit.createTestProbe().expectTerminated(node, Duration.ofSeconds(20));
            assertThat(failed).containsExactly("crashing");
        }
    }

    private List<Path> unclaimed() throws IOException {
        try (Stream<Path> folders = Files.list(here)) {
            return folders.filter(folder -> folder.toString().endsWith("-stray"))
                    .toList();
        }
    }

    private static MetadataEvent assigned(int broker) {
        return new MetadataEvent.PartitionsChanged(List.of(new MetadataEvent.PartitionChange(
                ORDERS,
                0,
                broker,
                true,
                List.of(broker),
                Optional.empty(),
                Optional.empty(),
                Optional.of(List.of(broker)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty())));
    }

    private static MetadataEvent created(String topic) {
        return new MetadataEvent.TopicCreated(topic, Uuid.randomUuid(), 1, List.of(List.of(1)));
    }

    private static NodeActor.Command image() {
        return new NodeActor.MetadataArrived(new MetadataUpdate.ImageLoaded(1, MetadataImage.EMPTY));
    }

    private static NodeActor.Command events(MetadataEvent... events) {
        return new NodeActor.MetadataArrived(new MetadataUpdate.EventsCommitted(1, 0, List.of(events)));
    }

    private boolean isOpen(String topic) {
        PartitionHandle handle = partitions.find(new TopicPartition(topic, 0));
        return handle != null && handle.view() != null;
    }

    private Disks disks(List<Path> missing) {
        return new Disks(
                List.of(LogDirectory.open(Disk.real(), here, LogDirectoryOptions.DEFAULT)),
                missing,
                1,
                1,
                HeldLogs.unknown());
    }

    /** As much of the node's actor as makes its replicas what the metadata says. */
    private Behavior<NodeActor.Command> node(Disks disks) {
        return Behaviors.setup(context -> {
            LocalReplicas replicas = new LocalReplicas(context, 1, parts(disks));
            AtomicReference<MetadataImage> image = new AtomicReference<>(MetadataImage.EMPTY);
            return Behaviors.receive(NodeActor.Command.class)
                    .onMessage(NodeActor.MetadataArrived.class, arrived -> {
                        if (arrived.update() instanceof MetadataUpdate.ImageLoaded loaded) {
                            image.set(loaded.image());
                        } else if (arrived.update() instanceof MetadataUpdate.EventsCommitted committed) {
                            image.set(MetadataReplay.replay(image.get(), committed.events()));
                        }
                        boolean registered = image.get().brokers().containsKey(1);
                        replicas.update(image.get(), arrived.update(), registered);
                        replicas.published(image.get());
                        return Behaviors.same();
                    })
                    .onMessage(
                            NodeActor.ShutDown.class,
                            last -> Closing.create(
                                    context, replicas, () -> last.done().complete(0L)))
                    .onMessage(NodeActor.ReplicaStopped.class, stopped -> {
                        replicas.stopped(stopped);
                        return Behaviors.same();
                    })
                    .onAnyMessage(other -> Behaviors.same())
                    .build();
        });
    }

    private BrokerParts parts(Disks disks) {
        return new BrokerParts(
                new MetadataCache(),
                partitions,
                new LiveSettings(1, BrokerSettings.defaults()),
                disks,
                Replication.ALONE,
                new Events(),
                deleted -> {},
                new CompletableFuture<>(),
                new ClusterClock(Clock.systemUTC(), Uptime::ms));
    }

    private static void stop(ActorRef<NodeActor.Command> node) {
        CompletableFuture<Long> closed = new CompletableFuture<>();
        node.tell(new NodeActor.ShutDown(CompletableFuture.completedFuture(true), closed::complete));
        closed.join();
    }

    private final class Events implements PartitionEvents {
        @Override
        public void diskFailed(PartitionHandle partition, Throwable cause) {
            failed.add(partition.id().topic());
            if (partition.id().topic().equals("crashing")) {
                throw new IllegalStateException("stops the partition's actor");
            }
        }
    }
}
