package io.ottla.actors.partition;

import akka.actor.typed.javadsl.ActorContext;
import io.ottla.actors.health.WorkWatch;
import io.ottla.actors.marker.MarkerBatch;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.state.Adoption;
import io.ottla.actors.partition.state.FollowerLogView;
import io.ottla.actors.partition.state.FollowerState;
import io.ottla.actors.partition.state.RefusedBatches;
import io.ottla.actors.partition.state.ReplicationRules;
import io.ottla.actors.partition.state.TierAlignment;
import io.ottla.actors.partition.state.TierAlignment.Need;
import io.ottla.actors.partition.state.TransactionCheck;
import io.ottla.actors.partition.state.mirror.MirrorLog;
import io.ottla.actors.time.Uptime;
import io.ottla.storage.Deletion;
import io.ottla.storage.FlushTicket;
import io.ottla.storage.Handover;
import io.ottla.storage.LogView;
import io.ottla.storage.PartitionLog;
import io.ottla.storage.RemoteLog;
import io.ottla.storage.TieredRange;
import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.directory.FoundLog;
import io.ottla.storage.directory.FutureLogs;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.producer.ProducerStateSummary;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * The log of a replica with its settings and its fsyncs, handed from one state of the actor to the next.
 *
 * <p>An fsync never holds the actor: it goes on appending while one runs on another thread, and one fsync serves everything
 * appended before it began (safety rule R5).
 */
final class ReplicaLog implements MirrorLog {
    private final Replica replica;
    private final RefusedBatches refused = new RefusedBatches();
    private PartitionLog log;
    private PartitionActor.Settings settings;
    private Adoption adoption = Adoption.NONE;
    private boolean forcing;
    /** Whether the log is the one that the last compaction began in, not moved or copied since. */
    private boolean compacting;

    private @Nullable ReplicaMove move;

    ReplicaLog(Replica replica, PartitionLog log, PartitionActor.Settings settings) {
        this.replica = replica;
        this.log = log;
        this.settings = settings;
        replica.handle().offerForCompaction(log);
        attachTier();
    }

    /** An fsync has ended, of the log as it was in this place. */
    record Forced(
            PartitionLog log, FlushTicket ticket, @Nullable Throwable failure) implements Partition.Internal {}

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
        long now = replica.clock().millis();
        TransactionCheck check = append.check();
        boolean version2 = check != null && check.addsPartition();
        AppendOrigin origin = version2 ? AppendOrigin.TRANSACTION_2_CLIENT : append.origin();
        return replica.checkSpace(log.appendAsLeader(append.records(), AppendContext.of(origin, leaderEpoch, now)));
    }

    /** Refuses an append with a retriable error, and remembers that for the batch behind it. */
    void refuseForNow(Partition.Append append, AppendReply.Refused refusal) {
        sequenced(append).ifPresent(batch -> refused.refused(batch, Uptime.ms()));
        append.reply().complete(refusal);
    }

    /** The append's batch, if it directly follows one that was {@link #refuseForNow refused}. Must be asked once per append. */
    Optional<RefusedBatches.Batch> behindRefused(Partition.Append append) {
        return refused.isEmpty() ? Optional.empty() : sequenced(append).filter(refused::arrived);
    }

    private static Optional<RefusedBatches.Batch> sequenced(Partition.Append append) {
        return append.origin() == AppendOrigin.CLIENT
                ? RefusedBatches.Batch.of(append.records().buffer())
                : Optional.empty();
    }

    /** Appends what the leader of this epoch sent. */
    @Override
    public AppendResult appendFromLeader(MemoryRecords records, int leaderEpoch) {
        return replica.checkSpace(log.appendAsFollower(records, leaderEpoch, replica.nowMs()));
    }

    /** Whether everything in the log is as safe here as the topic asks for. */
    boolean isSafe() {
        return safeEnd() >= log.view().logEndOffset();
    }

    @Override
    public void truncateTo(long offset) {
        log.cuts().truncateTo(offset, committedTo(), replica.nowMs());
        cutCopy();
    }

    @Override
    public void restartAt(long offset) {
        log.cuts().restartAt(offset, committedTo(), replica.nowMs());
        adoption = Adoption.NONE;
        cutCopy();
    }

    /** Up to where the log may have committed records, which no cut destroys (safety rule R12). */
    private long committedTo() {
        FollowerLogView own = new FollowerLogView(log.view());
        return replica.wanted().role().orElse(null) instanceof Partition.Follow follow
                ? FollowerState.committedTo(
                        own, log.view().highWatermark(), follow.partition().uncleanEpoch())
                : log.view().highWatermark();
    }

    /** Deletes the log, of which the leader has all and more, to copy it from this offset on. */
    void copyAgainFrom(long offset) {
        log.truncateFullyAndStartAt(offset);
        adoption = Adoption.NONE;
        cutCopy();
    }

    /** Gives up as much of a damaged log as the controller's decision allows (safety rule R11). */
    void giveUpDamage(PartitionImage partition) {
        if (log.view().holes().isEmpty()) {
            return;
        }
        if (partition.replicas().size() == 1) {
            log.cuts().giveUpLostStart();
        } else if (partition.isToBeCopied(replica.nodeId())) {
            log.cuts().cutDamage(replica.nowMs());
            cutCopy();
        }
    }

    private void cutCopy() {
        ReplicaMove under = move;
        if (under != null) {
            under.cutTo(log.view().logEndOffset());
        }
    }

    /** Where the records end that are as safe here as the topic asks for: on disk, or in the page cache. */
    long safeEnd() {
        return settings.log().flushMessages() == 1
                ? log.flushedOffset()
                : log.view().logEndOffset();
    }

    /** Starts an fsync if none is running and one is due. After a failed one the next is always due, so that an idle log loses its warning. */
    void forceIfDue(ActorContext<Partition.Command> context) {
        long now = replica.clock().millis();
        WorkWatch watch = replica.handle().work().flush();
        if (forcing || !(watch.isFailing() || log.isFlushDue(now))) {
            return;
        }
        forcing = true;
        FlushTicket ticket = watch.step(() -> watch.isFailing() ? log.prepareFlush(now) : log.prepareDueFlush(now));
        PartitionLog forced = log;
        LogDirectory directory = replica.home().directory();
        Executor thread = replica.flushes(settings.log().flushMessages() == 1);
        context.pipeToSelf(CompletableFuture.runAsync(() -> watch.run(ticket::force), thread), (done, failure) -> {
            if (failure != null) {
                // Whatever has become of the replica meanwhile, the disk may have failed.
                boolean unused = replica.suspect(directory, failure);
            }
            return new Forced(forced, ticket, failure);
        });
    }

    /**
     * Takes note of an fsync.
     *
     * @throws StorageException if it failed: any error of an fsync makes the disk unusable (safety rule R7)
     */
    void forced(Forced forced) {
        if (forced.log() != log) {
            // The log was moved to another directory, or failed and was opened again.
            return;
        }
        forcing = false;
        if (forced.failure() != null) {
            throw new StorageException(replica.handle().id() + ": forcing the log failed", forced.failure());
        }
        log.flushed(forced.ticket());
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
            // It must last under every leader, so the controller commits it (safety rule T6).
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

    private void attachTier() {
        TierPointer tier = tier();
        RemoteLog records = isTiered()
                ? replica.replication().tiering().records(replica.handle().id(), tier)
                : null;
        log.tiering()
                .attach(records == null ? null : new TieredRange(tier.start(), tier.end(), tier.lastEpoch(), records));
        if (!log.view().holes().isEmpty() && !adoption.holdsRecords()) {
            discard(log.tiering().trimStoredHoles());
        }
    }

    Need needToLead(Partition.Lead lead) {
        boolean endsTransactions = isTiered() && endsTransactions(lead);
        return adoption.need(TierAlignment.ofLeader(log.view(), tier(), endsTransactions ? producers() : List.of()));
    }

    Need needToFollow() {
        return adoption.need(TierAlignment.ofFollower(
                log.view(),
                tier(),
                isTiered() && replica.replication().tiering().skipsToTail()));
    }

    /** A mirror gets its markers from its source, until it fails over. */
    private static boolean endsTransactions(Partition.Lead lead) {
        return lead.mirror().filter(mirror -> mirror.state().linked()).isEmpty();
    }

    void compared(OptionalLong difference) {
        adoption = adoption.compared(difference);
    }

    /** Sets aside what the store lacks, unless that lies above a follower's watermark (safety rule R12). */
    void rebuild(Handover handover, boolean leads) {
        LogView view = log.view();
        long lostFrom = Math.min(adoption.lostFrom(), TierAlignment.firstUnstored(view, tier(), handover));
        boolean keeps = leads || lostFrom < committedTo();
        log.tiering().rebuild(handover, keeps ? lostFrom : Adoption.NOTHING_LOST, replica.nowMs());
        adoption = Adoption.NONE;
        ReplicaMove under = move;
        if (under != null) {
            under.cutTo(0);
        }
    }

    /** Appends the markers that the store knows of and the log has lost. Returns false if the disk is full. */
    boolean endTieredTransactions(Partition.Lead lead, Handover atEnd) {
        int epoch = lead.partition().leaderEpoch();
        return !endsTransactions(lead)
                || TierAlignment.markers(producers(), atEnd).stream()
                        .allMatch(end -> appendMarker(MarkerBatch.of(end, replica.nowMs()), epoch)
                                instanceof AppendResult.Appended);
    }

    /** Raises a new leader's high watermark, and so its log start, to what the pointer shows as committed. */
    void commitTiered() {
        log.updateHighWatermark(tier().next());
        attachTier();
    }

    void trim(Partition.Trim trim) {
        if (!adoption.holdsRecords()) {
            discard(log.tiering().trim(trim.belowOffset()));
        }
        log.tiering().roll(trim.rollAt(), replica.nowMs());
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
        adoption = adoption.moved(tier(), changed.tier(), log.view());
        settings = changed;
        log.updateConfig(changed.log());
        attachTier();
        if (advanced) {
            maintain(replica.nowMs());
        }
    }

    /** Rolls and deletes what is due. Returns whether the view has changed. */
    boolean maintain(long nowMs) {
        if (adoption.holdsRecords()) {
            return false;
        }
        LogView before = log.view();
        long fullBefore = log.timesDiskWasFull();
        WorkWatch watch = replica.handle().work().retention();
        discard(watch.step(() -> log.deleteExpired(nowMs)));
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
        refused.expire(Uptime.ms());
    }

    /** Does one step of a compaction, and answers. One that began before a move of the log is void. */
    void compact(Partition.Compaction step) {
        boolean valid = compacting && move == null;
        if (step instanceof Partition.StartCompaction start) {
            compacting = move == null;
            start.reply()
                    .complete(
                            compacting
                                    ? Optional.of(
                                            log.startCompaction(replica.clock().millis()))
                                    : Optional.empty());
        } else if (step instanceof Partition.ReplaceSegments replace) {
            Optional<Deletion> deletion = valid ? log.replaceSegments(replace.compacted()) : Optional.empty();
            deletion.ifPresent(files -> discard(List.of(files)));
            replace.reply().complete(deletion.isPresent());
        } else if (step instanceof Partition.CompactionFailed failed) {
            boolean unused = replica.suspect(replica.home().directory(), failed.cause());
        } else if (step instanceof Partition.FinishCompaction finish) {
            if (valid) {
                log.finishCompaction(finish.compaction(), finish.endOffset());
            }
            finish.reply().complete(valid);
        }
    }

    /** Begins a move to another directory, or ends one where the replica lives there already. */
    void move(Partition.Move wanted) {
        ReplicaMove under = move;
        ReplicaLocation target = wanted.target();
        if (under != null && under.target().directory() != target.directory()) {
            cancelMove();
        }
        if (target.directory() == replica.home().directory()) {
            cancelMove();
        } else if (move == null) {
            beginMove(wanted);
        }
        wanted.reply().complete(Errors.NONE);
    }

    private void beginMove(Partition.Move wanted) {
        FutureLogs futures = wanted.target().directory().futures();
        TopicIdPartition id = replica.handle().id();
        LogConfig config = settings.log();
        ReplicaMove begun = new ReplicaMove(
                replica,
                wanted.target(),
                wanted.pace(),
                source -> wanted.found()
                        .map(left -> futures.resume(left, id.topicPartition(), config, source, replica.nowMs()))
                        .orElseGet(() ->
                                futures.create(id.topicPartition(), id.topicId(), config, source, replica.nowMs())));
        move = begun;
        compacting = false;
        // What is compacted away while it is copied could come back: a key whose tombstone went before it was reached.
        replica.handle().withdrawFromCompaction();
        replica.handle()
                .movesTo(new PartitionHandle.Future(wanted.target().directory().path(), begun::copied));
        begun.goOn();
    }

    /** The copy has come close. Returns whether the replica lives in the other directory now. */
    boolean arrived(ReplicaMove.Arrived arrived) {
        if (arrived.move() != move) {
            arrived.move().goOn();
            return false;
        }
        Optional<PartitionLog> moved = arrived.move().arrive(arrived.copy(), log);
        if (moved.isPresent()) {
            switchTo(arrived.move().target(), moved.get());
            return true;
        }
        if (arrived.move().isOver()) {
            moveEnded();
        } else {
            arrived.move().goOn();
        }
        return false;
    }

    private void switchTo(ReplicaLocation target, PartitionLog moved) {
        PartitionLog old = log;
        ReplicaLocation from = replica.home();
        log = moved;
        attachTier();
        forcing = false;
        replica.moveTo(target);
        moveEnded();
        replica.events().moved(replica.handle(), target.directory());
        try {
            Deletion deletion = from.directory().deleteLog(old);
            from.threads().disk().execute(deletion);
            target.threads().disk().execute(() -> {
                target.directory().checkpoint();
                target.directory().futures().settle(replica.handle().id().topicPartition());
            });
        } catch (StorageException failure) {
            boolean unused = replica.suspect(from.directory(), failure);
        }
    }

    /** Whether this is the directory that the replica lives in; a move to a directory that has failed ends. */
    boolean livesIn(LogDirectory failed) {
        ReplicaMove under = move;
        if (under != null && under.target().directory() == failed) {
            under.suspend();
            moveEnded();
        }
        return replica.home().directory() == failed;
    }

    private void cancelMove() {
        ReplicaMove under = move;
        if (under != null) {
            under.cancel();
            moveEnded();
        }
    }

    private void moveEnded() {
        move = null;
        replica.handle().movesTo(null);
        replica.handle().offerForCompaction(log);
    }

    /** Takes the log's folder out of sight at once, and deletes its files on a disk thread unless they are kept for a while. */
    void delete(boolean keepsFiles) {
        cancelMove();
        replica.handle().withdrawFromCompaction();
        if (keepsFiles) {
            log.close();
            replica.home()
                    .directory()
                    .strays()
                    .setAside(new FoundLog(log.partition(), log.topicId(), log.directory()), replica.nowMs());
            return;
        }
        Deletion deletion = replica.home().directory().deleteLog(log);
        replica.disk().execute(deletion);
    }

    void close() {
        ReplicaMove under = move;
        if (under != null) {
            under.suspend();
            moveEnded();
        }
        replica.handle().withdrawFromCompaction();
        log.close();
    }

    /** Lets go of a log whose disk failed. */
    void abandon() {
        cancelMove();
        replica.handle().withdrawFromCompaction();
        log.abandon();
    }

    private void discard(List<Deletion> deletions) {
        for (Deletion deletion : deletions) {
            Executor later =
                    CompletableFuture.delayedExecutor(deletion.delayMs(), TimeUnit.MILLISECONDS, replica.disk());
            later.execute(deletion);
        }
    }
}
