package io.ottla.tier.simulation;

import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.AppendReply;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionActor;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.partition.SimulatedHost;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.actors.partition.state.TierAlignment;
import io.ottla.actors.partition.state.TierAlignment.Need;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.simulation.SimulatedFeed;
import io.ottla.storage.LogView;
import io.ottla.storage.RemoteLog;
import io.ottla.storage.TieredRange;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.cleaning.CompactedSegment;
import io.ottla.storage.cleaning.CompactionOwner;
import io.ottla.storage.cleaning.LogCompaction;
import io.ottla.storage.compaction.CompactionOptions;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.producer.ProducerStateSummary;
import io.ottla.storage.simulated.InMemoryDisk;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** A real replica in a simulated process. It is told what {@code LocalReplicas} would tell it, and is checked after each command. */
final class HostedReplica implements SimulatedHost.Surroundings {
    private static final ReplicationRules RULES = new ReplicationRules(1, 1_000);

    final NodeProcess process;
    final TopicIdPartition id;
    final Oracle oracle;
    final ReplicaLinks links;

    /** The pointer, the leader epoch and the leader that it was last told of. */
    TierPointer tier;

    int epoch = -1;
    int leader = PartitionImage.NO_LEADER;

    /** What the worker last told it of a store that is ahead. */
    Optional<PartitionHandle.StoreAhead> storeAhead = Optional.empty();

    private final World world;
    private final ReplicaInvariants invariants;
    private final SimulatedHost host;
    private Map<String, String> settings;
    private LogConfig config;
    private Optional<TierPointer> load;
    private int partitionEpoch = -1;

    /** The feed whose leader has found this log to be a part of its own. */
    private Optional<SimulatedFeed> matched = Optional.empty();

    HostedReplica(NodeProcess process, MetadataImage image, TopicImage topic, CompletionStage<?> folderIsFree) {
        this.process = process;
        this.world = process.cluster.world;
        this.invariants = process.cluster.replicaInvariants;
        this.id = new TopicIdPartition(topic.id(), 0, topic.name());
        this.oracle = process.cluster.journal.oracle(topic.id());
        this.links = new ReplicaLinks(process, id);
        this.settings = Links.replicaSettings(image, topic);
        this.config = TopicSettings.toLogConfig(settings, Shape.BROKER);
        this.tier = image.tiers().topic(topic.id()).pointer(0);
        this.load = image.tiers().backup(topic.id()).load(0);
        this.host = new SimulatedHost(
                process.nodeId(), id, process.directory, settingsWith(tier), folderIsFree, links.replication(), this);
    }

    private PartitionActor.Settings settingsWith(TierPointer pointer) {
        return new PartitionActor.Settings(config, RULES, pointer, load);
    }

    PartitionHandle handle() {
        return host.handle();
    }

    /** Whether the log is open, and the replica has taken all that it was told. */
    boolean isOpen() {
        return handle().view() != null;
    }

    /** What readers see of the log. */
    LogView log() {
        return Objects.requireNonNull(handle().view()).log();
    }

    List<ProducerStateSummary> producers() {
        return files().producers();
    }

    private PartitionLog files() {
        return host.log().orElseThrow();
    }

    boolean leads() {
        return handle().leadingView() != null;
    }

    boolean isTiered() {
        return config.tier().enabled();
    }

    /** Whether its log is the newest leader's, or a part of it. */
    boolean isCurrent() {
        return process.cluster.journal.isCurrent(id.topicId(), epoch)
                && (leads() || matched.filter(feed -> !feed.isClosed()).isPresent());
    }

    /** What the worker sees. */
    PartitionView view() {
        PartitionView view = Objects.requireNonNull(handle().view());
        if (!world.breaks(BrokenRule.UNSTABLE_SEGMENTS_ARE_COPIED) || !view.leads()) {
            return view;
        }
        files().updateHighWatermark(Long.MAX_VALUE);
        return new PartitionView(view.role(), view.leaderEpoch(), files().view(), view.electedAtOffset());
    }

    /** The settings and the pointer come before the role. */
    void apply(MetadataImage image, TopicImage topic) {
        Map<String, String> now = Links.replicaSettings(image, topic);
        TierPointer pointer = image.tiers().topic(topic.id()).pointer(0);
        Optional<TierPointer> toLoad = image.tiers().backup(topic.id()).load(0);
        if (!now.equals(settings) || !pointer.equals(tier) || !toLoad.equals(load)) {
            load = toLoad;
            config = now.equals(settings) ? config : TopicSettings.toLogConfig(now, Shape.BROKER);
            settings = now;
            tier = pointer;
            host.tell(new Partition.Configure(settingsWith(tier)));
            if (world.faulty && links.answerNow()) {
                // An answer for the old pointer gets into the mailbox before the new role does.
                after(1, process::applyMetadata);
                return;
            }
        }
        PartitionImage partition = topic.partitions().get(0);
        if (partition.partitionEpoch() == partitionEpoch) {
            return;
        }
        boolean elected = partition.leaderEpoch() > epoch && partition.leader() == process.nodeId();
        if (elected && oracle.cut.isPresent()) {
            // The leader of a mirror begins its role anew in each epoch.
            host.tell(new Partition.StopLeading(epoch));
        }
        partitionEpoch = partition.partitionEpoch();
        epoch = partition.leaderEpoch();
        leader = partition.leader();
        if (elected && isOpen()) {
            breakElectionRules();
        }
        host.tell(leader == process.nodeId() ? new Partition.Lead(partition) : new Partition.Follow(partition));
    }

    /** Hides the store from a new leader that needs it, or empties the log of one that does not. */
    private void breakElectionRules() {
        Need need = TierAlignment.ofLeader(log(), tier, producers());
        if ((need == Need.REBUILD && world.breaks(BrokenRule.A_LEADER_SKIPS_ITS_REBUILD))
                || (need == Need.MARKERS && world.breaks(BrokenRule.A_LEADER_SKIPS_THE_MARKERS))) {
            host.tell(new Partition.Configure(settingsWith(TierPointer.NONE)));
        } else if (world.breaks(BrokenRule.EVERY_ELECTION_ASKS_THE_STORE) && tier.hasRecords() && !world.faulty) {
            host.tell(new Partition.StopLeading(epoch - 1));
            files().truncateFullyAndStartAt(tier.start());
            oracle.mayLose = true;
        }
    }

    void trim(Partition.Trim trim) {
        if (world.breaks(BrokenRule.A_REPLICA_TRIMS_TO_ITS_WATERMARK) && isTiered()) {
            long end = log().highWatermark();
            RemoteLog records = process.reads.records(id, tier);
            files().tiering()
                    .attach(new TieredRange(
                            tier.start(), end, log().epochOf(end - 1).orElse(-1), records));
            host.tell(new Partition.Trim(end, -1));
            host.tell(new Partition.Configure(settingsWith(tier)));
        }
        host.tell(trim);
    }

    /** What {@code MaintenanceSchedule} does, each now and then. */
    void maintain() {
        if (world.chance(0.3)) {
            host.tell(new Partition.CheckFollowers());
        }
        if (world.chance(0.1)) {
            host.tell(new Partition.Maintain(world.wallMs()));
        }
        if (world.chance(0.02)) {
            process.directory.checkpoint();
        }
    }

    /** Appends with acks=1. The mailbox is empty, so the answer comes at once. */
    AppendReply append(MemoryRecords records, AppendOrigin origin) {
        List<AppendReply> answers = new ArrayList<>();
        host.tell(new Partition.Append(records, (short) 1, origin, -1, answers::add));
        return answers.get(0);
    }

    /** What the cleaner does. The simulation has no checker, so the leader's log counts as proven. */
    void compact() {
        handle().work().wholeSource(leader);
        if (!config.isCompacted() || !world.chance(0.1)) {
            return;
        }
        CompactionOwner owner = new CompactionOwner() {
            @Override
            public boolean replace(CompactedSegment compacted) {
                return HostedReplica.this.<Boolean>ask(reply -> new Partition.ReplaceSegments(compacted, reply));
            }

            @Override
            public void finish(LogCompaction compaction, long endOffset) {
                HostedReplica.this.<Boolean>ask(reply -> new Partition.FinishCompaction(compaction, endOffset, reply));
            }
        };
        this.<Optional<LogCompaction>>ask(reply -> new Partition.StartCompaction(world.wallMs(), reply))
                .ifPresent(compaction -> {
                    if (process.cluster.journal.topic().isEmpty()
                            || process.cluster.journal.partition().isr().size() < 3) {
                        compaction.keepDeletions();
                    }
                    compaction.run(new CompactionOptions(1 << 16, 0.9, 0), moved -> {}, owner);
                });
    }

    private <A> A ask(Function<Reply<A>, Partition.Command> command) {
        List<A> answers = new ArrayList<>();
        host.tell(command.apply(answers::add));
        return answers.get(0);
    }

    /** The process has ended. */
    void stop() {
        host.stop();
        host.log().ifPresent(PartitionLog::abandon);
    }

    @Override
    public void around(Partition.Command command, Runnable receive) {
        if (process.cluster.shape.backsUp()) {
            // The oracle knows no compaction. BackupInvariants has one that does.
            receive.run();
            return;
        }
        cutAsAMirrorWould();
        PartitionView before = handle().view();
        if (!survives(command, receive) || !isOpen()) {
            return;
        }
        if (before == null) {
            invariants.opened(this);
        } else {
            check(command, before.log());
        }
        PartitionView now = view();
        if (now.leads() && (before == null || !before.leads() || before.leaderEpoch() != now.leaderEpoch())) {
            world.trace("LEADS", this);
            invariants.began(this);
        }
        if (leads() && isCurrent()) {
            oracle.highWatermark = Math.max(oracle.highWatermark, log().highWatermark());
        }
    }

    /** The first leader after an accepted cut makes it, once the store has. */
    private void cutAsAMirrorWould() {
        if (oracle.cut.isPresent()
                && leader == process.nodeId()
                && process.cluster.journal.isCurrent(id.topicId(), epoch)
                && tier.cut().isEmpty()
                && host.log().isPresent()) {
            files().truncateTo(oracle.cut.getAsLong());
            oracle.cut = OptionalLong.empty();
        }
    }

    /** Sometimes the process crashes in the middle of a change of its log. Returns whether it lives. */
    private boolean survives(Partition.Command command, Runnable receive) {
        boolean mayCut = SimulatedHost.isHandover(command)
                || (command instanceof Partition.FromLeader answer && !agrees(answer))
                || command instanceof Partition.Configure;
        if (!mayCut || !world.fault(0.25)) {
            receive.run();
            return true;
        }
        process.node.disk.dieAfter(world.random.nextInt(70));
        try {
            receive.run();
            process.node.disk.dieAfter(Long.MAX_VALUE);
            return true;
        } catch (InMemoryDisk.Died interrupted) {
            world.note(World.Event.CRASH_IN_REBUILD, this);
            process.node.crash(process.cluster, world.oneOf(List.of(Node.Loss.PROCESS, Node.Loss.POWER)));
            return false;
        }
    }

    private static boolean agrees(Partition.FromLeader answer) {
        return answer.error() == Errors.NONE && answer.diverging() == null;
    }

    private void check(Partition.Command command, LogView before) {
        boolean cut = log().truncations() != before.truncations();
        if (command instanceof Partition.Append) {
            Batch.local(log(), before.logEndOffset()).forEach(batch -> invariants.appended(this, batch));
        } else if (command instanceof Partition.FromLeader answer) {
            fetched(answer);
        } else if (SimulatedHost.isHandover(command) && cut) {
            world.note(leader == process.nodeId() ? World.Event.LEADER_REBUILD : World.Event.FOLLOWER_REBUILD, this);
            invariants.rebuilt(this);
        } else if (SimulatedHost.isHandover(command) && log().logEndOffset() > before.logEndOffset()) {
            world.note(World.Event.MARKERS, this);
        } else if (!cut && log().localStartOffset() > before.localStartOffset()) {
            invariants.trimmed(this);
        }
    }

    private void fetched(Partition.FromLeader answer) {
        Optional<SimulatedFeed> before = matched;
        matched = Optional.of((SimulatedFeed) answer.feed()).filter(feed -> agrees(answer));
        if (!agrees(answer)) {
            world.trace("ALIGNED", this, answer.error(), answer.diverging());
        } else if (!matched.equals(before) && isCurrent()) {
            invariants.checkMemory(this);
        }
    }

    @Override
    public long wallMs() {
        return world.wallMs();
    }

    @Override
    public long uptimeMs() {
        return world.nowMs();
    }

    @Override
    public void after(long delayMs, Runnable step) {
        process.after(delayMs, step);
    }

    @Override
    public long jobMs() {
        return world.random.nextInt(100);
    }

    @Override
    public String toString() {
        if (!isOpen()) {
            return "node " + process.nodeId() + " (without a log)";
        }
        LogView view = log();
        return "node " + process.nodeId() + " (" + (leads() ? "leads" : "under " + leader) + " in epoch " + epoch
                + ", start "
                + view.logStartOffset() + ", local start " + view.localStartOffset() + ", high watermark "
                + view.highWatermark()
                + ", end " + view.logEndOffset() + ", store [" + tier.start() + ", " + tier.end() + "))";
    }
}
