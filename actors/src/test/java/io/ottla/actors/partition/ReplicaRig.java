package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.InternalActorRef;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import com.typesafe.config.ConfigFactory;
import io.ottla.actors.partition.state.Brokers;
import io.ottla.actors.partition.state.FollowerFetch;
import io.ottla.actors.partition.state.IsrChange;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** The replica on node 1 of a partition on nodes 1 and 2. The test plays node 2 and the controller. */
final class ReplicaRig implements AutoCloseable {
    static final List<Integer> BOTH = List.of(1, 2);

    static final Uuid TOPIC_ID = new Uuid(7, 7);

    final InMemoryDisk disk;
    final PartitionRegistry registry = new PartitionRegistry();
    final PartitionHandle handle = new PartitionHandle(new TopicIdPartition(TOPIC_ID, 0, "orders"));
    final BlockingQueue<IsrChange> proposals = new LinkedBlockingQueue<>();

    private final ActorTestKit kit =
            ActorTestKit.create(ConfigFactory.parseResources("ottla.conf").withOnlyPath("ottla.partition-mailbox"));
    private final LogDirectory directory;
    private final ActorRef<Partition.Command> actor;
    private int partitionEpoch;

    ReplicaRig(int minInSync) {
        this(minInSync, new InMemoryDisk(), LogConfig.DEFAULT);
    }

    ReplicaRig(int minInSync, InMemoryDisk disk, LogConfig config) {
        this.disk = disk;
        directory = LogDirectory.open(disk, Path.of("/logs"), LogDirectoryOptions.DEFAULT);
        actor = kit.spawn(
                PartitionActor.create(
                        1,
                        handle,
                        directory,
                        new PartitionActor.Settings(config, new ReplicationRules(minInSync, 3_600_000)),
                        CompletableFuture.completedFuture(true),
                        new PartitionActor.DiskThreads(ForkJoinPool.commonPool(), ForkJoinPool.commonPool()),
                        new Replication(
                                LeaderFeeds.NONE, (partition, change) -> proposals.add(change), new Everybody()),
                        new PartitionEvents() {},
                        Clock.systemUTC()),
                PartitionActor.on("akka.actor.default-dispatcher"));
        handle.bind(actor);
        registry.add(handle);
    }

    /** Stops the actor before its next command, as the end of its actor system does. */
    void stopActor() {
        ((InternalActorRef) Adapter.toClassic(actor)).stop();
    }

    void lead(int leaderEpoch, List<Integer> isr) {
        partitionEpoch++;
        handle.tell(new Partition.Lead(Images.of(1, leaderEpoch, partitionEpoch, BOTH, isr)));
    }

    void follow(int leaderEpoch) {
        partitionEpoch++;
        handle.tell(new Partition.Follow(Images.of(2, leaderEpoch, partitionEpoch, BOTH, BOTH)));
    }

    /** Node 2 has everything below the offset. */
    void fetched(int leaderEpoch, long offset) {
        handle.tell(new Partition.FollowerFetched(leaderEpoch, new FollowerFetch(2, 7, 1, offset, 0, offset)));
    }

    /** Appends one record of an idempotent producer. */
    CompletableFuture<AppendReply> append(int sequence, int acks, long deadlineMs) {
        MemoryRecords records = MemoryRecords.withIdempotentRecords(
                Compression.NONE, 9, (short) 0, sequence, new SimpleRecord(1L, new byte[16_384]));
        CompletableFuture<AppendReply> answer = new CompletableFuture<>();
        handle.tell(new Partition.Append(
                records, (short) acks, AppendOrigin.CLIENT, -1, null, deadlineMs, answer::complete));
        return answer;
    }

    static Errors error(CompletableFuture<AppendReply> answer) throws Exception {
        return answer.get(20, TimeUnit.SECONDS) instanceof AppendReply.Refused refused ? refused.error() : Errors.NONE;
    }

    IsrChange nextProposal() throws InterruptedException {
        IsrChange change = proposals.poll(20, TimeUnit.SECONDS);
        assertThat(change).as("the next proposal").isNotNull();
        return change;
    }

    @Override
    public void close() {
        kit.shutdownTestKit();
        disk.setCapacity(Long.MAX_VALUE);
        directory.close();
    }

    private static final class Everybody implements Brokers {
        @Override
        public boolean mayBeInSync(int brokerId, long brokerEpoch) {
            return true;
        }

        @Override
        public boolean isAlive(int brokerId) {
            return true;
        }
    }
}
