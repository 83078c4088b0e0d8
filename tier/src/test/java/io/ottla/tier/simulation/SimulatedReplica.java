package io.ottla.tier.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.marker.MarkerBatch;
import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionView;
import io.ottla.storage.Deletion;
import io.ottla.storage.FlushTicket;
import io.ottla.storage.LogView;
import io.ottla.storage.PartitionLog;
import io.ottla.storage.TieredRange;
import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.StorageException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** A real log, and what {@code ReplicaLog} and the roles of the partition's actor do to it. */
final class SimulatedReplica {
    final NodeProcess process;
    final TopicIdPartition id;
    final PartitionLog log;
    final Oracle oracle;
    final Alignment alignment;
    final Replication replication;

    TierPointer tier = TierPointer.NONE;
    Role role = Role.IDLE;
    int epoch = -1;
    int leader = PartitionImage.NO_LEADER;

    private final World world;
    private final LogDirectory directory;
    private final ReplicaInvariants invariants;
    private Map<String, String> settings;

    enum Role {
        IDLE,
        ALIGNING,
        LEADING,
        FOLLOWING
    }

    SimulatedReplica(NodeProcess process, LogDirectory directory, MetadataImage image, TopicImage topic) {
        this.process = process;
        this.directory = directory;
        this.world = process.cluster.world;
        this.invariants = process.cluster.replicaInvariants;
        this.id = new TopicIdPartition(topic.id(), 0, topic.name());
        this.oracle = process.cluster.journal.oracle(topic.id());
        this.settings = Links.replicaSettings(image, topic);
        this.log = directory.openLog(
                id.topicPartition(), topic.id(), TopicSettings.toLogConfig(settings, Shape.BROKER), world.wallMs());
        this.alignment = new Alignment(this);
        this.replication = new Replication(this);
        this.tier = image.tiers().topic(topic.id()).pointer(0);
        attach();
    }

    boolean leads() {
        return role == Role.LEADING;
    }

    boolean isTiered() {
        return log.config().tier().enabled();
    }

    /** Whether its log is the newest leader's, or a part of it. */
    boolean isCurrent() {
        return process.cluster.journal.isCurrent(id.topicId(), epoch)
                && (leads() || (role == Role.FOLLOWING && replication.matches));
    }

    PartitionView view() {
        return new PartitionView(
                leads() ? PartitionView.Role.LEADING : PartitionView.Role.FOLLOWING,
                epoch,
                world.breaks(BrokenRule.UNSTABLE_SEGMENTS_ARE_COPIED) ? withAllStable() : log.view(),
                0);
    }

    private LogView withAllStable() {
        log.updateHighWatermark(leads() ? log.view().logEndOffset() : 0);
        return log.view();
    }

    void apply(MetadataImage image, TopicImage topic) {
        Map<String, String> now = Links.replicaSettings(image, topic);
        TierPointer pointer = image.tiers().topic(topic.id()).pointer(0);
        if (!now.equals(settings) || !pointer.equals(tier)) {
            boolean advanced = pointer.start() > tier.start();
            if (!now.equals(settings)) {
                log.updateConfig(TopicSettings.toLogConfig(now, Shape.BROKER));
            }
            settings = now;
            tier = pointer;
            attach();
            if (advanced) {
                expire();
            }
            alignment.configured();
        }
        PartitionImage partition = topic.partitions().get(0);
        if (process.alive && partition.leaderEpoch() > epoch) {
            epoch = partition.leaderEpoch();
            leader = partition.leader();
            alignment.begin(Alignment.UNTOLD);
        }
    }

    void attach() {
        log.tiering()
                .attach(
                        isTiered()
                                ? new TieredRange(
                                        tier.start(), tier.end(), tier.lastEpoch(), process.reads.records(id, tier))
                                : null);
    }

    void trim(Partition.Trim trim) {
        long before = log.view().localStartOffset();
        if (world.breaks(BrokenRule.A_REPLICA_TRIMS_TO_ITS_WATERMARK) && isTiered()) {
            long end = log.view().highWatermark();
            log.tiering()
                    .attach(new TieredRange(
                            tier.start(),
                            end,
                            log.view().epochOf(end - 1).orElse(-1),
                            process.reads.records(id, tier)));
            log.tiering().trim(end).forEach(Deletion::run);
            attach();
        }
        discard(log.tiering().trim(trim.belowOffset()));
        log.tiering().roll(trim.rollAt(), world.wallMs());
        invariants.trimmed(this, before);
    }

    private void expire() {
        long before = log.view().localStartOffset();
        discard(log.deleteExpired(world.wallMs()));
        invariants.trimmed(this, before);
    }

    private void discard(List<Deletion> deletions) {
        deletions.forEach(deletion -> process.after(deletion.delayMs(), deletion));
    }

    /** Expires, forces and checkpoints, each now and then. */
    void maintain() {
        if (world.chance(0.1)) {
            expire();
        }
        if (world.chance(0.1)) {
            FlushTicket ticket = log.prepareFlush(world.wallMs());
            ticket.force();
            log.flushed(ticket);
        }
        if (world.chance(0.02)) {
            directory.checkpoint();
        }
    }

    /** Changes the log, and sometimes crashes in the middle of that. Returns whether the process lives. */
    boolean survives(Runnable change) {
        if (!world.fault(0.25)) {
            change.run();
            return true;
        }
        process.node.disk.failAfter(world.random.nextInt(70));
        try {
            change.run();
        } catch (StorageException interrupted) {
            world.note(World.Event.CRASH_IN_REBUILD, this);
        }
        process.node.crash(process.cluster, world.oneOf(List.of(Node.Loss.PROCESS, Node.Loss.POWER)));
        return false;
    }

    AppendResult append(MemoryRecords records, AppendContext context) {
        long end = log.view().logEndOffset();
        AppendResult result = log.appendAsLeader(records, context);
        for (Batch batch : Batch.local(log.view(), end)) {
            oracle.written(batch);
            if (isCurrent()) {
                invariants.appended(this, batch);
            }
        }
        return result;
    }

    void endTransaction(TransactionEnd end) {
        assertThat(append(MarkerBatch.of(end, world.wallMs()), AppendContext.coordinator(epoch, world.wallMs())))
                .isInstanceOf(AppendResult.Appended.class);
    }

    @Override
    public String toString() {
        LogView view = log.view();
        return "node " + process.nodeId() + " (" + role + " in epoch " + epoch + ", start " + view.logStartOffset()
                + ", local start " + view.localStartOffset() + ", high watermark " + view.highWatermark() + ", end "
                + view.logEndOffset() + ", store [" + tier.start() + ", " + tier.end() + "))";
    }
}
