package io.ottla.actors.partition;

import io.ottla.actors.health.ReplicaWork;
import io.ottla.actors.health.WorkWatch;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.state.FirstCopy;
import io.ottla.actors.partition.state.FollowerLogView;
import io.ottla.actors.partition.state.FollowerState;
import io.ottla.actors.partition.state.LogDecisions;
import io.ottla.actors.partition.state.Losses;
import io.ottla.actors.partition.state.RefusedBatches;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.actors.partition.state.ServiceTransactions;
import io.ottla.actors.partition.state.TransactionCheck;
import io.ottla.actors.partition.state.mirror.MirrorLog;
import io.ottla.storage.Arrivals;
import io.ottla.storage.CopiedGaps;
import io.ottla.storage.LogView;
import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.FoundLog;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.producer.ProducerStateSummary;
import io.ottla.storage.repair.RepairChange;
import io.ottla.storage.segment.Deletion;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The log of a replica with its settings, handed from one role to the next. */
final class ReplicaLog implements MirrorLog {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaLog.class);

    private final Replica replica;
    private final TieredLog tiered;
    private final Relocation relocation;
    private PartitionLog log;
    private Flushes flushes;
    private PartitionActor.Settings settings;

    /** Whether the log is the one that the last compaction began in, not moved or copied since. */
    private boolean compacting;

    private final LogDecisions decisions;
    private final FirstCopy firstCopy = new FirstCopy();

    /** Whether every append is fsynced, whatever the topic's settings say; see {@link ServiceTransactions}. */
    private boolean hasServiceTransactions;

    ReplicaLog(Replica replica, PartitionLog log, PartitionActor.Settings settings) {
        this.replica = replica;
        this.log = log;
        this.settings = settings;
        this.decisions = new LogDecisions(replica.nodeId());
        this.flushes = new Flushes(replica, log);
        this.tiered = new TieredLog(replica, this);
        this.relocation = new Relocation(replica, this);
        replica.handle().offerForCompaction(log);
        tiered.attach();
    }

    /** The log on the disk. A move to another directory replaces it. */
    PartitionLog files() {
        return log;
    }

    Flushes flushes() {
        return flushes;
    }

    TieredLog tiered() {
        return tiered;
    }

    Relocation relocation() {
        return relocation;
    }

    /** The copy in another directory is the log from now on. */
    void switchTo(PartitionLog moved) {
        log = moved;
        flushes = new Flushes(replica, moved);
        tiered.attach();
    }

    @Override
    public LogView view() {
        return log.view();
    }

    @Override
    public LogConfig config() {
        return settings.log();
    }

    @Override
    public AppendResult appendMarker(MemoryRecords marker, int leaderEpoch) {
        return replica.checkSpace(
                log.appendAsLeader(marker, AppendContext.of(AppendOrigin.COORDINATOR, leaderEpoch, replica.nowMs())));
    }

    ReplicationRules rules() {
        return settings.rules();
    }

    AppendResult append(Partition.Append append, int leaderEpoch) {
        long now = replica.nowMs();
        TransactionCheck check = append.check();
        boolean version2 = check != null && check.addsPartition();
        AppendOrigin origin = version2 ? AppendOrigin.TRANSACTION_2_CLIENT : append.origin();
        return appended(
                append.records(),
                log.appendAsLeader(append.records(), AppendContext.of(origin, leaderEpoch, now), append.objection()));
    }

    private AppendResult appended(MemoryRecords records, AppendResult result) {
        if (!hasServiceTransactions
                && result instanceof AppendResult.Appended taken
                && log.partition().topic().equals(Topic.TRANSACTION_STATE_TOPIC_NAME)
                && ServiceTransactions.areIn(records.slice(0, Math.min(taken.bytes(), records.sizeInBytes())))) {
            hasServiceTransactions = true;
            updateConfig();
        }
        return replica.checkSpace(result);
    }

    private void updateConfig() {
        log.updateConfig(
                hasServiceTransactions ? config().toBuilder().flushMessages(1).build() : config());
    }

    /** Refuses an append with a retriable error, and remembers the refusal for the producer's next batch. */
    void refuseForNow(Partition.Append append, AppendReply.Refused refusal) {
        sequenced(append)
                .ifPresent(
                        batch -> replica.handle().refusedBatches().refused(log.partition(), batch, replica.uptimeMs()));
        append.reply().complete(refusal);
    }

    /** The append's batch, if it directly follows one that was {@link #refuseForNow refused}. Must be asked once per append. */
    Optional<RefusedBatches.Batch> behindRefused(Partition.Append append) {
        RefusedBatches refused = replica.handle().refusedBatches();
        return refused.isEmpty()
                ? Optional.empty()
                : sequenced(append)
                        .filter(batch -> refused.arrived(replica.handle().id(), batch, replica.uptimeMs()));
    }

    private static Optional<RefusedBatches.Batch> sequenced(Partition.Append append) {
        return append.origin() == AppendOrigin.CLIENT
                ? RefusedBatches.Batch.of(append.records().buffer())
                : Optional.empty();
    }

    @Override
    public void addArrivals(Arrivals theirs) {
        log.addArrivals(theirs);
    }

    /** Appends what the leader of this epoch sent. */
    @Override
    public AppendResult appendFromLeader(MemoryRecords records, int leaderEpoch) {
        return appended(records, log.appendAsFollower(records, leaderEpoch, replica.nowMs()));
    }

    @Override
    public void truncateTo(long offset) {
        log.cuts().truncateTo(offset, committedTo(), replica.nowMs());
        cutCopy();
    }

    /**
     * Truncates a follower's log where it diverges from its leader's. If the follower has missed an unclean election and the truncation
     * could lose compacted keys, the whole log is set aside instead. Only a replica outside the ISR and the ELR may do that.
     */
    void alignAt(long offset, boolean missedElection) {
        if (missedElection && offset < committedTo() && log.cuts().mayLoseKeys(offset)) {
            setAside(
                    "its leader lacks the offsets from " + offset + " to "
                            + (log.view().logEndOffset() - 1)
                            + ", which may be committed and may have replaced older records, so the log is copied again",
                    true);
        } else {
            truncateTo(offset);
        }
    }

    private void setAside(String why, boolean isLastCopy) {
        forgetAge();
        log.cuts().setAside(why, isLastCopy, replica.nowMs());
        cutCopy();
    }

    /** Truncates records that the current leader has sent itself, so none is set aside. */
    void discardFrom(long offset) {
        log.truncateTo(offset);
        cutCopy();
    }

    @Override
    public void restartAt(long offset) {
        forgetAge();
        log.cuts().restartAt(offset, committedTo(), replica.nowMs());
        tiered.emptied();
        cutCopy();
    }

    /** The offset below which records may be committed. A truncation sets those aside instead of deleting them (safety rule R12). */
    long committedTo() {
        FollowerLogView own = new FollowerLogView(log.view());
        return replica.wanted().role().orElse(null) instanceof Partition.Follow follow
                ? FollowerState.committedTo(
                        own, log.view().highWatermark(), follow.partition().uncleanEpoch())
                : log.view().highWatermark();
    }

    /** Deletes the log, to copy it again from this offset. The leader has all of its records, and more. */
    void copyAgainFrom(long offset) {
        forgetAge();
        log.truncateFullyAndStartAt(offset);
        tiered.emptied();
        cutCopy();
    }

    /** Records the newest partition metadata, before the role acts on it. */
    void decided(PartitionImage partition) {
        decisions.decided(partition, this::age, replica.handle().work().wholeSource());
        if (partition.hasLeader() && !isOutdated(partition)) {
            forgetAge();
        }
        if (partition.leader() == replica.nodeId()) {
            log.cuts().closeGaps();
        }
    }

    private long age() {
        boolean hasOldRecords = config().isCompacted() && log.view().sizeInBytes() > 0;
        return hasOldRecords ? replica.nowMs() - log.cuts().newestMs() : 0;
    }

    private boolean isOutdated(PartitionImage partition) {
        return decisions.isOutdated(partition, config());
    }

    private void forgetAge() {
        decisions.forgetAge();
        replica.handle().work().awaitsProofBelow(ReplicaWork.NO_PROOF);
    }

    /** Whether these batches show that the log is outdated, but their leader has not yet proved that it can serve all records intact. */
    boolean awaitsProof(PartitionImage partition, Partition.FromLeader answer) {
        ReplicaWork work = replica.handle().work();
        if (work.awaitsProofBelow() != ReplicaWork.NO_PROOF && !isOutdated(partition)) {
            // The operator has raised delete.retention.ms.
            forgetAge();
        }
        boolean awaits = isOutdated(partition)
                && Losses.isCompacted(answer.records(), log.view().logEndOffset())
                && work.wholeSource() != partition.leader();
        if (awaits) {
            // The proof ends at the leader's high watermark. The leader serves nothing above it, and it may be waiting
            // for this replica.
            work.awaitsProofBelow(answer.highWatermark());
        }
        return awaits;
    }

    /**
     * Drops the log if the leader's batches show that it may have missed tombstones. Returns whether it did. Otherwise it records the
     * compaction gaps in the batches.
     */
    boolean giveUpIfOutdated(PartitionImage partition, Partition.FromLeader answer) {
        if (!config().isCompacted()) {
            return false;
        }
        long end = log.view().logEndOffset();
        long start = log.view().logStartOffset();
        MemoryRecords batches = answer.records();
        if (firstCopy.mustRestart(partition.leader(), end == start, end, batches, answer.highWatermark())) {
            LOG.info(
                    "{}: copying the compacted log again, because its leader has changed during the copy",
                    replica.handle().id());
            copyAgainFrom(start);
            return true;
        }
        // The high watermark is no part of this test: after a crash of all replicas it is stale, and does not show who
        // has caught up.
        if (isOutdated(partition) && Losses.isCompacted(batches, end)) {
            setAside(
                    "the log is older than delete.retention.ms, and its leader has compacted what follows it, so it is copied again",
                    false);
            return true;
        }
        Losses.firstGap(batches, end)
                .ifPresent(first ->
                        log.cuts().noteGaps(new CopiedGaps(first, answer.replacedBelow(), partition.uncleanEpoch())));
        return false;
    }

    /** Whether an unclean election happened while the copy of this compacted log still lacked keys. */
    boolean hasVoidGaps(PartitionImage partition) {
        return log.view()
                .openGaps()
                .filter(open -> Losses.mayLackKeys(partition, replica.nodeId(), open))
                .isPresent();
    }

    /** Sets aside a log that {@link #hasVoidGaps}. Called once the leader has found no divergence, and before the replica can join the ISR. */
    void giveUpVoidGaps() {
        setAside(
                "an unclean election has come before the copy of this compacted log was whole, so it is copied again",
                false);
    }

    /** Drops as much of a damaged log as the partition metadata allows (safety rule R11). */
    void giveUpDamage(PartitionImage partition) {
        if (log.view().holes().isEmpty()) {
            return;
        }
        Losses.OfDamage loss = Losses.ofDamage(
                partition,
                decisions.isCopyOrdered()
                        && (config().isCompacted() || replica.handle().needsCopy()));
        if (loss == Losses.OfDamage.LOST_START) {
            log.cuts().giveUpLostStart();
        } else if (loss == Losses.OfDamage.FROM_THE_DAMAGE_ON) {
            log.cuts().cutDamage(replica.nowMs());
            forgetAge();
            replica.handle().work().unfillable(false);
            replica.handle().work().wholeSource(ReplicaWork.NO_SOURCE);
            cutCopy();
        }
    }

    /**
     * Applies a change from a check or a repair. A read error of a failed disk must not be recorded as damage of this log (safety rule
     * R11).
     */
    boolean applyRepair(RepairChange change) {
        if (change.findsDamage() && !replica.home().directory().works()) {
            throw new StorageException(log.directory() + ": reads fail, and so does a probe of the disk");
        }
        boolean made = log.applyRepair(change, replica.nowMs());
        tiered.attach();
        return made;
    }

    private void cutCopy() {
        relocation.cutTo(log.view().logEndOffset());
    }

    @Override
    public void startLeaderEpoch(int leaderEpoch) {
        log.startLeaderEpoch(leaderEpoch);
    }

    @Override
    public void updateHighWatermark(long highWatermark) {
        log.updateHighWatermark(highWatermark);
    }

    @Override
    public void advanceLogStart(long offset) {
        PartitionView shown = replica.handle().view();
        if (!isTiered()) {
            log.advanceLogStart(offset);
        } else if (shown != null && offset > log.view().logStartOffset()) {
            // A tiered log's start must survive leader changes, so the controller commits it (safety rule T6).
            replica.replication().tiering().advance(replica.handle().id(), shown.leaderEpoch(), offset);
        }
    }

    /** Moves the local start up to the leader's log start. */
    void followLogStart(long offset) {
        log.advanceLogStart(offset);
    }

    boolean isTiered() {
        return settings.log().tier().enabled();
    }

    TierPointer tier() {
        return settings.tier();
    }

    /** What the partition has yet to load from a backup. */
    Optional<TierPointer> load() {
        return settings.load();
    }

    boolean inTransaction(long producerId, short epoch) {
        return log.inTransaction(producerId, epoch);
    }

    @Override
    public List<ProducerStateSummary> producers() {
        return log.producers();
    }

    void configure(PartitionActor.Settings changed) {
        boolean advanced = changed.tier().start() > tier().start();
        tiered.pointerMoves(changed.tier());
        settings = changed;
        updateConfig();
        tiered.attach();
        if (advanced) {
            maintain(replica.nowMs());
        }
    }

    /** Rolls and deletes what is due. Returns whether the view has changed. */
    boolean maintain(long nowMs) {
        if (tiered.holdsRecords()) {
            return false;
        }
        LogView before = log.view();
        long fullBefore = log.timesDiskWasFull();
        WorkWatch watch = replica.handle().work().retention();
        PartitionLog.Expired expired =
                watch.step(() -> log.deleteExpired(nowMs, replica.handle().keptFrom()));
        replica.handle().work().keepsExpired(expired.keepsExpired());
        discard(expired.deletions());
        if (log.timesDiskWasFull() > fullBefore) {
            watch.failed(WorkWatch.DISK_FULL);
        } else {
            watch.succeeded();
        }
        return log.view() != before;
    }

    boolean knowsProducer(long producerId) {
        return log.knowsProducer(producerId);
    }

    void expireProducers(Partition.ExpireProducers expire) {
        log.expireProducers(expire.nowMs(), expire.silenceMs());
    }

    /** Runs one step of a compaction, and answers. A compaction that began before a move of the log is rejected. */
    void compact(Partition.Compaction step) {
        boolean valid = compacting && !relocation.isUnderWay();
        if (step instanceof Partition.StartCompaction start) {
            compacting = !relocation.isUnderWay();
            start.reply().complete(compacting ? Optional.of(log.startCompaction(start.nowMs())) : Optional.empty());
        } else if (step instanceof Partition.ReplaceSegments replace) {
            Optional<Deletion> deletion = valid ? log.replaceSegments(replace.compacted()) : Optional.empty();
            deletion.ifPresent(files -> discard(List.of(files)));
            replace.reply().complete(deletion.isPresent());
        } else if (step instanceof Partition.CompactionFailed failed) {
            var _ = replica.suspect(replica.home().directory(), failed.cause());
        } else if (step instanceof Partition.FinishCompaction finish) {
            if (valid) {
                log.finishCompaction(finish.compaction(), finish.endOffset());
            }
            finish.reply().complete(valid);
        }
    }

    /** Invalidates a running compaction. No new one begins until the log is offered for compaction again. */
    void stopCompacting() {
        compacting = false;
        replica.handle().withdrawFromCompaction();
    }

    /** Renames the log's folder at once. Its files are deleted on a disk thread, or with {@code keepsFiles} kept for a while as a stray log. */
    void delete(boolean keepsFiles) {
        relocation.cancel();
        stopCompacting();
        if (keepsFiles) {
            log.close();
            replica.home()
                    .directory()
                    .strays()
                    .setAside(new FoundLog(log.partition(), log.topicId(), log.directory()), replica.nowMs());
            return;
        }
        replica.onDiskThread(0, replica.home().directory().deleteLog(log));
    }

    void close() {
        relocation.suspend();
        stopCompacting();
        log.close();
    }

    /** Releases a log whose disk failed. */
    void abandon() {
        relocation.cancel();
        stopCompacting();
        log.abandon();
    }

    /** Deletes the files on a disk thread, each after its delay. */
    void discard(List<Deletion> deletions) {
        // A full disk needs the room now. Readers keep the files that they have open.
        deletions.forEach(deletion -> replica.onDiskThread(replica.hasRoom() ? deletion.delayMs() : 0, deletion));
    }
}
