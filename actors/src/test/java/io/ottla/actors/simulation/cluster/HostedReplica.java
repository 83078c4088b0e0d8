package io.ottla.actors.simulation.cluster;

import io.ottla.actors.health.ReplicaWork;
import io.ottla.actors.metadata.MirrorImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.Images;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionActor;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.partition.Replication;
import io.ottla.actors.partition.SimulatedHost;
import io.ottla.actors.partition.state.IsrChange;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.simulation.SimulatedFeed;
import io.ottla.storage.producer.ProducerStateSummary;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * A real replica in a simulated process. It is told what {@code LocalReplicas} would tell it. A {@link Rule} is broken by telling it
 * something else.
 */
final class HostedReplica implements SimulatedHost.Surroundings {
    private static final long FROZEN_MS = 100;
    private static final MirrorImage READ_ONLY =
            new MirrorImage("", Uuid.ZERO_UUID, MirrorImage.State.READ_ONLY, List.of());

    final SimulatedNode node;
    final UUID process;
    final SeenLog log;
    private final SimulatedWorld world;
    private final ReplicaLink link;
    private final ReplicaChecks checks;
    private final SimulatedHost host;
    private final Deque<Integer> minInSyncOnItsWay = new ArrayDeque<>();
    private PartitionActor.Settings settings;
    private int minInSync;
    private @Nullable PartitionImage told;

    HostedReplica(
            SimulatedWorld world,
            SimulatedNode node,
            TopicIdPartition id,
            int minInSync,
            boolean durable,
            CompletionStage<?> folderIsFree) {
        this.world = world;
        this.node = node;
        this.process = node.incarnation();
        this.log = node.log(id.partition());
        this.link = new ReplicaLink(world, node, id.partition());
        this.checks = new ReplicaChecks(world, node.id(), id.partition(), log, node.disk());
        this.minInSync = minInSync;
        this.settings = world.rules.settings(minInSync, durable, false);
        checks.configured(minInSync);
        Replication replication = new Replication(
                (leader, epoch, follower) -> new SimulatedFeed(link, leader, epoch, follower), this::propose, node);
        this.host = new SimulatedHost(node.id(), id, node.directory(), settings, folderIsFree, replication, this);
    }

    PartitionHandle handle() {
        return host.handle();
    }

    Optional<PartitionView> view() {
        return Optional.ofNullable(handle().view());
    }

    List<ProducerStateSummary> producers() {
        return host.log().orElseThrow().producers();
    }

    boolean isAssigned(int nodeId) {
        return told != null && told.replicas().contains(nodeId);
    }

    boolean isInSync(int nodeId) {
        return told != null && told.isr().contains(nodeId);
    }

    /** The metadata says this about the partition, and that so many replicas shall be in sync. */
    void decided(PartitionImage partition, int newMinInSync, boolean durable) {
        boolean leads = partition.leader() == node.id()
                || (!world.rules.keeps(Rule.LEAD_WHEN_ELECTED) && partition.hasLeader() && partition.leaderEpoch() > 0);
        PartitionActor.Settings wanted = world.rules.settings(newMinInSync, durable, leads);
        if (newMinInSync != minInSync || !wanted.equals(settings)) {
            minInSync = newMinInSync;
            settings = wanted;
            minInSyncOnItsWay.add(newMinInSync);
            host.tell(new Partition.Configure(wanted));
        }
        if (told == null || told.partitionEpoch() != partition.partitionEpoch()) {
            told = partition;
            host.tell(leads ? new Partition.Lead(partition) : new Partition.Follow(asFollowersHear(partition)));
        }
    }

    private PartitionImage asFollowersHear(PartitionImage whole) {
        return world.rules.keeps(Rule.TELL_OF_UNCLEAN_ELECTIONS)
                ? whole
                : Images.of(whole.leader(), whole.leaderEpoch(), whole.partitionEpoch(), whole.replicas(), whole.isr());
    }

    /** Its node has heard that it is fenced (rule M7). */
    void fenced() {

        if (world.rules.keeps(Rule.STOP_WHEN_FENCED)) {
            host.tell(new Partition.StopLeading(Integer.MAX_VALUE));
        }
        if (host.isIdle() && handle().leadingView() != null) {
            throw new Invariants.Violation(
                    Invariant.FENCED_LEADS_NOTHING, "node " + node.id() + " leads " + handle().id());
        }
    }

    /** Makes a leader's topic read-only for a moment, as a link's promotion does. */
    void freeze() {
        tellLeader(Optional.of(READ_ONLY));
        after(FROZEN_MS, () -> tellLeader(Optional.empty()));
    }

    private void tellLeader(Optional<MirrorImage> mirror) {
        if (told != null && told.leader() == node.id()) {
            host.tell(new Partition.Lead(told, mirror));
        }
    }

    /** The answer to a command, for which the caller's thread waits. */
    <T> T ask(Function<Reply<T>, Partition.Command> command) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        host.tellAtOnce(command.apply(answer::complete));
        return Objects.requireNonNull(answer.getNow(null), "the replica has not answered");
    }

    boolean isOpen() {
        return handle().view() != null
                && node.replica(handle().id().partition()).orElse(null) == this;
    }

    void stop() {
        host.stop();
    }

    private void propose(PartitionHandle leader, IsrChange change) {
        checks.proposes(change);
        link.propose(leader, change);
        if (!world.rules.keeps(Rule.COUNT_THE_PROPOSED)) {
            host.tell(new Partition.IsrAnswered(change, Errors.INELIGIBLE_REPLICA));
        }
    }

    @Override
    public void around(Partition.Command command, Runnable receive) {
        if (command instanceof Partition.Configure) {
            checks.configured(minInSyncOnItsWay.remove());
        }
        checks.before(command);
        PartitionView before = handle().view();
        if (command instanceof Partition.Lead
                && before != null
                && !before.leads()
                && !world.rules.keeps(Rule.START_WITH_THE_KNOWN_WATERMARK)) {
            host.log().orElseThrow().updateHighWatermark(Long.MAX_VALUE);
        }
        receive.run();
        if (handle().work().awaitsProofBelow() != ReplicaWork.NO_PROOF && told != null) {
            // No segment is damaged here, so every leader would serve all records.
            handle().work().wholeSource(told.leader());
        }
        PartitionView now = handle().view();
        if (now != null) {
            checks.after(command, before, now);
        }
    }

    @Override
    public long wallMs() {
        return world.wallMs();
    }

    @Override
    public long uptimeMs() {
        return world.time.nowMs();
    }

    @Override
    public void after(long delayMs, Runnable step) {
        link.after(delayMs, step);
    }

    @Override
    public long jobMs() {
        return world.random.nextInt(25);
    }

    @Override
    public long mailboxMs() {
        return !node.isRunning() || world.random.nextInt(30) == 0 ? 1 + world.random.nextInt(30) : 0;
    }

    @Override
    public String toString() {
        return view().map(view -> view.role() + " in epoch " + view.leaderEpoch() + ", log ends at "
                        + view.log().logEndOffset() + ", watermark "
                        + view.log().highWatermark())
                .orElse("without a log");
    }
}
