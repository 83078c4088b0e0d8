package io.ottla.tier.simulation;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.Replication;
import io.ottla.actors.partition.SourceFeeds;
import io.ottla.actors.partition.Tiering;
import io.ottla.actors.partition.state.Brokers;
import io.ottla.actors.partition.state.IsrChange;
import io.ottla.actors.simulation.SimulatedFeed;
import io.ottla.storage.Handover;
import io.ottla.storage.LogView;
import io.ottla.storage.RemoteLog;
import io.ottla.tier.read.Comparison;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.read.Loader;
import io.ottla.tier.store.Priority;
import io.ottla.tier.store.SideBySide;
import io.ottla.tier.work.Lane;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;

/** The ways from one replica to its leader, to the controller and to the store. */
final class ReplicaLinks implements SimulatedFeed.Link, Brokers, Tiering {
    /** Until then the follower's fetches get lost. */
    long cutUntilMs;

    /** The pointer that the newest handover was asked for. */
    TierPointer askedFor = TierPointer.NONE;

    private final List<Runnable> onTheirWay = new ArrayList<>();
    private final NodeProcess process;
    private final TopicIdPartition id;
    private final World world;
    private final Journal journal;

    ReplicaLinks(NodeProcess process, TopicIdPartition id) {
        this.process = process;
        this.id = id;
        this.world = process.cluster.world;
        this.journal = process.cluster.journal;
    }

    Replication replication() {
        return new Replication(
                (leader, epoch, follower) -> new SimulatedFeed(this, leader, epoch, follower),
                this::propose,
                this,
                SourceFeeds.NONE,
                report -> {},
                this);
    }

    private void propose(PartitionHandle leader, IsrChange change) {
        after(
                Math.max(world.delayMs(), process.isolatedUntilMs - world.nowMs()),
                () -> leader.tell(new Partition.IsrAnswered(change, journal.propose(id.topicId(), change))));
    }

    @Override
    public int nodeId() {
        return process.nodeId();
    }

    @Override
    public long brokerEpoch() {
        return process.brokerEpoch;
    }

    @Override
    public long nextSession() {
        return ++process.cluster.sessions;
    }

    @Override
    public long pollMs() {
        return 100;
    }

    @Override
    public int maxBytes() {
        return 200 + world.random.nextInt(1_000);
    }

    @Override
    public void after(long delayMs, Runnable step) {
        process.after(delayMs, step);
    }

    @Override
    public void toLeader(int leader, Consumer<PartitionHandle> arrival) {
        if (world.nowMs() >= cutUntilMs) {
            after(
                    1 + world.random.nextInt(50),
                    () -> process.cluster.replicas().stream()
                            .filter(replica -> replica.process.nodeId() == leader && replica.id.equals(id))
                            .forEach(replica -> arrival.accept(replica.handle())));
        }
    }

    @Override
    public void toFollower(int leader, Runnable arrival) {
        after(1 + world.random.nextInt(50), arrival);
    }

    @Override
    public boolean mayBeInSync(int brokerId, long brokerEpoch) {
        return Journal.mayBeInSync(process.image(), brokerId, brokerEpoch);
    }

    @Override
    public boolean isAlive(int brokerId) {
        return mayBeInSync(brokerId, -1);
    }

    @Override
    public RemoteLog records(TopicIdPartition partition, TierPointer pointer) {
        return process.reads.records(partition, pointer);
    }

    @Override
    public CompletableFuture<Handover> handover(TopicIdPartition partition, TierPointer pointer, long leastOffset) {
        askedFor = pointer;
        return ask(indexes -> {
            Handover whole = indexes.handover(pointer, leastOffset);
            return world.breaks(BrokenRule.A_REBUILD_FORGETS_THE_PRODUCERS)
                    ? new Handover(whole.offset(), whole.epochs(), ByteBuffer.allocate(0), whole.aborted())
                    : whole;
        });
    }

    @Override
    public CompletableFuture<OptionalLong> firstDifference(TierPointer pointer, LogView log) {
        return ask(indexes -> new Comparison(indexes.catalog(pointer.manifest().orElseThrow()), log).firstDifference());
    }

    @Override
    public CompletableFuture<Optional<Loaded>> load(TierPointer load, long offset, Tail tail) {
        return ask(indexes -> new Loader(indexes, SideBySide.ONE_BY_ONE).load(load, offset, tail));
    }

    /** Lets the store's answers arrive that are on their way. Returns whether there were any. */
    boolean answerNow() {
        List<Runnable> arrivals = List.copyOf(onTheirWay);
        onTheirWay.clear();
        arrivals.forEach(Runnable::run);
        return !arrivals.isEmpty();
    }

    private interface Question<T> {
        T ask(Indexes indexes) throws IOException;
    }

    /** The answer may come long after it was read. */
    private <T> CompletableFuture<T> ask(Question<T> question) {
        CompletableFuture<T> result = new CompletableFuture<>();
        process.execute(Lane.REBUILD, () -> {
            try {
                if (!result.isDone()) {
                    T answer = question.ask(process.binding.forReads(Priority.REBUILD));
                    Runnable arrival = () -> result.complete(answer);
                    onTheirWay.add(arrival);
                    after(world.fault(0.5) ? world.random.nextInt(3_000) : 0, () -> {
                        onTheirWay.remove(arrival);
                        arrival.run();
                    });
                }
            } catch (IOException failure) {
                world.trace("NO_HANDOVER", nodeId(), failure.getMessage());
                after(0, () -> result.completeExceptionally(failure));
            }
        });
        return result;
    }

    @Override
    public void advance(TopicIdPartition partition, int leaderEpoch, long start) {
        after(0, () -> process.worker.advance(partition, leaderEpoch, start));
    }

    @Override
    public boolean skipsToTail() {
        return process.cluster.shape.skipsToTail();
    }
}
