package io.ottla.actors.simulation.cluster;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.partition.state.FetchFrom;
import io.ottla.actors.partition.state.IsrChange;
import io.ottla.actors.relay.Relay;
import io.ottla.actors.simulation.SimulatedFeed;
import io.ottla.storage.epoch.EpochEndOffset;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/** The ways from one replica to its leader and to the controller. */
final class ReplicaLink implements SimulatedFeed.Link {
    private static final long POLL_MS = 20;
    private static final long PROPOSE_AGAIN_MS = 100;

    private final SimulatedWorld world;
    private final SimulatedNode node;
    private final UUID process;
    private final long brokerEpoch;
    private final int partition;

    ReplicaLink(SimulatedWorld world, SimulatedNode node, int partition) {
        this.world = world;
        this.node = node;
        this.process = node.incarnation();
        this.brokerEpoch = node.registration().orElseThrow().epoch();
        this.partition = partition;
    }

    @Override
    public int nodeId() {
        return node.id();
    }

    @Override
    public long brokerEpoch() {
        return world.rules.keeps(Rule.NAME_THE_PROCESS) ? ownEpoch() : -1;
    }

    /** An operator may have unregistered the broker, and its process has then registered again. */
    private long ownEpoch() {
        return node.registration().map(BrokerImage::epoch).orElse(brokerEpoch);
    }

    @Override
    public long nextSession() {
        return ++world.sessions;
    }

    @Override
    public long pollMs() {
        return POLL_MS;
    }

    @Override
    public int maxBytes() {
        // The copy of a short log must still take several fetches.
        int least = world.removesRecords ? 200 : 2_000;
        return least + world.random.nextInt(least);
    }

    @Override
    public void after(long delayMs, Runnable step) {
        node.after(process, delayMs, step);
    }

    @Override
    public void toLeader(int leader, Consumer<PartitionHandle> arrival) {
        SimulatedNode there = world.node(leader);
        world.network.send(
                node.id(),
                leader,
                () -> there.replica(partition)
                        .filter(replica -> there.isRunning() && replica.isAssigned(node.id()))
                        .ifPresent(replica -> arrival.accept(replica.handle())));
    }

    @Override
    public void toFollower(int from, Runnable arrival) {
        world.network.send(from, node.id(), () -> {
            if (node.runs(process)) {
                arrival.run();
            }
        });
    }

    @Override
    public Optional<Relay> relay() {
        return world.store.map(store -> store.relayOf(node));
    }

    @Override
    public Optional<Relay> relayOf(int leader) {
        SimulatedNode there = world.node(leader);
        return world.store
                .filter(store -> store.isWanted()
                        && there.replica(partition)
                                .filter(replica -> replica.isInSync(node.id()))
                                .isPresent())
                .map(store -> store.relayOf(there));
    }

    @Override
    public FetchFrom heard(FetchFrom sent) {
        return world.rules.keeps(Rule.COMPARE_EPOCHS)
                ? sent
                : new FetchFrom(sent.offset(), -1, sent.logStartOffset(), sent.hasRoom());
    }

    @Override
    public EpochEndOffset heard(EpochEndOffset sent) {
        return world.rules.keeps(Rule.CUT_WHAT_DIFFERS) ? sent : new EpochEndOffset(sent.epoch(), sent.endOffset() / 2);
    }

    /** As {@code IsrProposer}: sent again until there is an answer, or the leader has moved on. */
    void propose(PartitionHandle leader, IsrChange change) {
        long epoch = ownEpoch();
        var proposal = new Controller.IsrProposal(
                leader.id().topicId(),
                partition,
                change.leaderEpoch(),
                change.partitionEpoch(),
                change.isr().stream()
                        .map(member -> new Controller.ReplicaState(
                                member.brokerId(), member.brokerId() == node.id() ? epoch : member.brokerEpoch()))
                        .toList());
        boolean[] answered = {false};
        ask(epoch, proposal, error -> {
            if (!answered[0] && error != Errors.NOT_CONTROLLER && error != Errors.STALE_BROKER_EPOCH) {
                answered[0] = true;
                leader.tell(new Partition.IsrAnswered(change, error));
            }
        });
        after(PROPOSE_AGAIN_MS, () -> {
            PartitionView view = leader.leadingView();
            boolean current = view != null && view.leaderEpoch() == change.leaderEpoch();
            if (!answered[0] && current && world.rules.keeps(Rule.PROPOSE_AGAIN)) {
                answered[0] = true;
                propose(leader, change);
            }
        });
    }

    private void ask(long epoch, Controller.IsrProposal proposal, Consumer<Errors> answer) {
        int host = world.controller.host();
        long term = world.controller.term();
        MetadataImage seen = world.controller.committed();
        world.network.send(node.id(), host, () -> {
            if (world.node(host).isRunning()) {
                Errors error = world.controller.alter(term, seen, node.id(), epoch, proposal, world.time.nowMs());
                world.trace.tell(() -> "proposal " + proposal + " answered " + error);
                toFollower(host, () -> answer.accept(error));
            }
        });
    }
}
