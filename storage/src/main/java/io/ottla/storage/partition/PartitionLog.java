package io.ottla.storage.partition;

import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.storage.AppendChunk;
import io.ottla.storage.Arrivals;
import io.ottla.storage.FlushTicket;
import io.ottla.storage.LogContext;
import io.ottla.storage.LogCuts;
import io.ottla.storage.LogOpening;
import io.ottla.storage.LogRetention;
import io.ottla.storage.LogState;
import io.ottla.storage.LogTruncation;
import io.ottla.storage.LogView;
import io.ottla.storage.LogWriter;
import io.ottla.storage.ProducerMemory;
import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.append.AppendResult.Appended;
import io.ottla.storage.append.AppendResult.Rejected;
import io.ottla.storage.append.Rejection;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.batch.Validation;
import io.ottla.storage.cleaning.CompactedSegment;
import io.ottla.storage.cleaning.LogCompaction;
import io.ottla.storage.cleaning.SegmentSwap;
import io.ottla.storage.compaction.Cleanable;
import io.ottla.storage.compaction.IoThrottle;
import io.ottla.storage.compaction.SegmentFacts;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.loading.LogLoader;
import io.ottla.storage.producer.ProducerStateSummary;
import io.ottla.storage.repair.LogRepair;
import io.ottla.storage.repair.RepairChange;
import io.ottla.storage.repair.RepairWriter;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.segment.SegmentGoneException;
import io.ottla.storage.tiering.LogTiering;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * One partition's log: a list of segments, of which the last is appended to.
 *
 * <p>Only the partition's owner changes the log, on one thread at a time. {@link #view} and {@link #recoveryPoint} are for any thread. A
 * method throws {@link StorageException} when the disk fails, and the log must then be opened again.
 */
public final class PartitionLog implements AutoCloseable {
    private final Uuid topicId;
    private final LogState log;
    private final LogWriter writer;
    private State state = State.OPEN;

    /** Whether the log may be used. */
    public enum State {
        /** In use. */
        OPEN,
        /** Closed cleanly: everything is flushed. */
        CLOSED,
        /** Closed without a flush. The next opening must recover the log. */
        ABANDONED
    }

    private PartitionLog(Uuid topicId, LogState log) {
        this.topicId = topicId;
        this.log = log;
        this.writer = new LogWriter(log);
    }

    public static PartitionLog open(LogContext context, LogOpening opening, LogConfig config, long nowMs) {
        try {
            return new PartitionLog(
                    opening.topicId(),
                    LogState.open(
                            context, opening, config, new LogLoader(context, opening, config, nowMs).load(), nowMs));
        } catch (IOException failure) {
            throw new StorageException(opening.directory() + ": the log cannot be opened", failure);
        }
    }

    /** The partition. */
    public TopicPartition partition() {
        return log.partition;
    }

    /** The topic it belongs to. */
    public Uuid topicId() {
        return topicId;
    }

    /** The folder of its files. */
    public Path directory() {
        return log.directory;
    }

    /** The changes that tiered storage makes. */
    public LogTiering tiering() {
        requireOpen();
        return new LogTiering(log, writer);
    }

    /** The truncations that may remove acknowledged records. */
    public LogCuts cuts() {
        requireOpen();
        return new LogCuts(log);
    }

    /** The settings in force. */
    public LogConfig config() {
        return log.config;
    }

    /** Applies new settings. A log that becomes durable checkpoints its log start offset with the next flush. */
    public void updateConfig(LogConfig newConfig) {
        if (newConfig.isDurable() && !log.config.isDurable() && log.startOffset > 0) {
            log.flush.startMovesFrom(0);
        }
        boolean changesArrivals = newConfig.retainsByArrival() != log.config.retainsByArrival();
        log.config = newConfig;
        if (changesArrivals) {
            log.publish();
        }
    }

    /** The log as it is now; cheap, from any thread. */
    public LogView view() {
        return log.view();
    }

    /** Whether a producer has an open transaction here that it began in this epoch; for the log's writer. */
    public boolean inTransaction(long producerId, short epoch) {
        return log.producers.inTransaction(producerId, epoch);
    }

    /** Whether the log has state of this producer; for the log's writer. */
    public boolean knowsProducer(long producerId) {
        return log.producers.knows(producerId);
    }

    /** The producers this partition knows. */
    public List<ProducerStateSummary> producers() {
        return log.producers.summaries();
    }

    /**
     * Appends as the leader. Validates the batches as Kafka does, assigns offsets, leader epoch and timestamps in the buffer itself, and
     * writes it with one call. An idempotent producer's duplicate gets its original offsets while they are remembered, and otherwise
     * {@link AppendResult.Repeated}. After {@link Rejection#NO_SPACE} the same records may be retried. After any other rejection the buffer
     * must not be reused.
     */
    public AppendResult appendAsLeader(MemoryRecords records, AppendContext append) {
        return appendAsLeader(records, append, null);
    }

    /**
     * Like {@link #appendAsLeader(MemoryRecords, AppendContext)}, but the caller may object to the batch. The objection is the answer only
     * if the batch would be written, so never for a duplicate.
     */
    public AppendResult appendAsLeader(MemoryRecords records, AppendContext append, @Nullable Rejected objection) {
        requireOpen();
        ByteBuffer buffer = records.buffer();
        // A scheduled record gets its key when it is taken. Without it, the lack of a key would hide the objection.
        LogConfig rules = objection != null && log.partition.topic().equals(ScheduledTopic.NAME)
                ? log.config.toBuilder().cleanupPolicy(Set.of()).build()
                : log.config;
        Validation validation = log.context.validators().get().validate(buffer, append, rules, log.endOffset);
        if (validation instanceof Validation.Invalid invalid) {
            return invalid.rejected();
        }
        ByteBuffer bytes = ((Validation.Valid) validation).bytes();
        AppendChunk chunk = AppendChunk.takeFrom(bytes.duplicate());
        if (chunk.bytes().remaining() < bytes.remaining()) {
            return new Rejected(Rejection.INVALID_RECORD, "a control batch has to be appended alone");
        }
        Optional<AppendResult> decided = ProducerGate.check(chunk, append, log);
        if (decided.isPresent()) {
            return decided.get();
        }
        if (objection != null) {
            return objection;
        }
        if (log.config.retainsByArrival()) {
            log.arrivals.change(log.arrivals
                    .arrivals()
                    .taking(chunk.baseOffset(), chunk.maxTimestamp(), log.config.retentionMs(), append.nowMs()));
        }
        if (!writer.write(chunk, append.nowMs())) {
            // A retry with this buffer is validated as a client's batch, so the offset and epoch are reset.
            BatchHeader.assign(buffer, buffer.position(), 0, BatchHeader.NONE);
            return noSpace(log.directory);
        }
        log.flush.produced();
        log.publish();
        boolean logAppendTime = log.config.timestampType() == TimestampType.LOG_APPEND_TIME;
        return new Appended(
                chunk.baseOffset(),
                chunk.lastOffset(),
                logAppendTime ? append.nowMs() : BatchHeader.NONE,
                log.logStart(),
                false,
                bytes.remaining(),
                chunk.records());
    }

    /**
     * Appends batches from the leader of this epoch. They already have offsets and epochs, and start at or after the log end offset. An
     * incomplete last batch is skipped. The result covers only what was written, which is less if the disk fills up. If the leader's log
     * starts within the first batch, an empty log restarts at that batch's base offset.
     */
    public AppendResult appendAsFollower(MemoryRecords records, int leaderEpoch, long nowMs) {
        requireOpen();
        ByteBuffer batches = records.buffer();
        batches.limit(FollowerBatches.usableEnd(batches, leaderEpoch));
        FollowerAppend append = new FollowerAppend(log, writer);
        if (append.startsWithinFirstBatch(batches)) {
            truncateFullyAndStartAt(BatchHeader.baseOffset(batches, batches.position()));
        }
        return append.append(batches, nowMs);
    }

    /** Call before batches of another copy of this log are appended, with the marks that came with them. */
    public void addArrivals(Arrivals theirs) {
        log.addArrivals(theirs);
    }

    /** Makes a leader epoch start at the log's end; to be called by a new leader before its first append. */
    public void startLeaderEpoch(int epoch) {
        requireOpen();
        log.forceCut();
        log.changeEpochs(log.epochs().assign(epoch, log.endOffset));
        log.tryWriteEpochs();
        log.publish();
    }

    /** Raises the high watermark, at most to the log's end; it never falls except by truncation. */
    public void updateHighWatermark(long offset) {
        long next = Math.min(offset, log.endOffset);
        if (next > log.highWatermark) {
            log.highWatermark = next;
            log.publish();
        }
    }

    /**
     * Removes all records from this offset on; a batch that contains the offset is removed whole. Readers get the shorter view before the
     * file is truncated. Flushes under way become invalid.
     */
    public void truncateTo(long offset) {
        requireOpen();
        try {
            new LogTruncation(log).truncateTo(offset);
        } catch (IOException failure) {
            throw log.failed("truncating to offset " + offset, failure);
        }
    }

    /** Deletes every record and restarts the log at this offset, as a follower does when its log ends before its leader's starts. */
    public void truncateFullyAndStartAt(long offset) {
        requireOpen();
        try {
            new LogTruncation(log).restartAt(offset);
        } catch (IOException failure) {
            throw log.failed("truncating fully, to start at offset " + offset, failure);
        }
    }

    /**
     * Raises the local start offset. The next {@link #deleteExpired} removes the segments that lie wholly below it. Returns false if the
     * offset is not above the current start, or is above the high watermark.
     */
    public boolean advanceLogStart(long offset) {
        requireOpen();
        if (offset <= log.startOffset || offset > log.highWatermark) {
            return false;
        }
        if (log.config.isDurable()) {
            log.flush.startMovesFrom(log.startOffset);
        }
        log.advanceStart(offset);
        log.publish();
        return true;
    }

    /**
     * Removes the segments that have expired by time, size or the log start offset, and returns the deletion of their files, if any. The
     * active segment is rolled first if it has expired too, or if its records are due for compaction.
     */
    public List<Deletion> deleteExpired(long nowMs) {
        return deleteExpired(nowMs, Long.MAX_VALUE).deletions();
    }

    /**
     * What a retention check has done.
     *
     * @param keepsExpired whether a segment stays although it is too old
     */
    public record Expired(List<Deletion> deletions, boolean keepsExpired) {}

    /** Like {@link #deleteExpired(long)}, but no record from {@code keptFrom} on expires by its age. */
    public Expired deleteExpired(long nowMs, long keptFrom) {
        requireOpen();
        if (log.config.hasCompactionDeadline()) {
            rollIfDue(nowMs);
        }
        try {
            log.sealed.note(log.segments);
            LogRetention retention = new LogRetention(log, writer);
            boolean keepsExpired = keptFrom < log.endOffset
                    && retention.expired(nowMs, Long.MAX_VALUE) > retention.expired(nowMs, keptFrom);
            return new Expired(retention.deleteExpired(nowMs, keptFrom), keepsExpired);
        } catch (IOException failure) {
            log.failUnlessOutOfSpace("deleting expired segments", failure);
            return new Expired(List.of(), false);
        }
    }

    /** How many writes were skipped because the disk was full. It grows during a {@link #deleteExpired} that could not finish. */
    public long timesDiskWasFull() {
        return log.timesDiskWasFull;
    }

    /** Forgets the producers that have been idle for {@code silenceMs} and have no open transaction, and more while the heap fills. */
    public void expireProducers(long nowMs, long silenceMs) {
        requireOpen();
        log.producers.expire(nowMs, silenceMs);
        log.producersChanged(nowMs);
        log.producerMemory.forgetIdle(log.producers);
    }

    /** The figures of the log's producers; any thread. */
    public ProducerMemory producerMemory() {
        return log.producerMemory;
    }

    /** What can be compacted now; any thread. Nothing during a segment deletion, or with a hole, which would become a gap. */
    public Cleanable cleanable(long nowMs) {
        LogConfig config = log.config;
        LogView view = log.view();
        long cleanedTo = log.context.checkpoints().cleanedTo(log.partition);
        try {
            List<SegmentFacts> facts = view.holes().isEmpty() ? view.sealedFacts(config) : List.of();
            return Cleanable.of(facts, cleanedTo, view.lastStableOffset(), config, nowMs);
        } catch (SegmentGoneException meanwhile) {
            return Cleanable.of(List.of(), cleanedTo, view.lastStableOffset(), config, nowMs);
        } catch (IOException failure) {
            throw log.failed("planning a compaction", failure);
        }
    }

    /** Starts a compaction, to be run on another thread. A truncation or a segment deletion cancels it. */
    public LogCompaction startCompaction(long nowMs) {
        requireOpen();
        return new LogCompaction(log, cleanable(nowMs), nowMs);
    }

    /**
     * Replaces segments by their compacted version. Returns the deletion of the old files, which readers of older views can use until it
     * runs. Returns empty, and changes nothing, if the compaction is cancelled.
     */
    public Optional<Deletion> replaceSegments(CompactedSegment compacted) {
        requireOpen();
        try {
            return new SegmentSwap(log).replace(compacted);
        } catch (IOException failure) {
            throw log.failed("putting compacted segments in place", failure);
        }
    }

    /** Creates a {@link LogRepair}, which checks and repairs this log on another thread. Any thread. */
    public LogRepair repair(LogRepair.Owner owner, IoThrottle pace) {
        return new LogRepair(log, owner, pace);
    }

    /** Applies a change from a {@link LogRepair}. Returns false if the log has changed meanwhile, or the disk is full. */
    public boolean applyRepair(RepairChange change, long nowMs) {
        requireOpen();
        try {
            return change.view.isCurrent(log.truncations) && change.change.make(new RepairWriter(log, writer, nowMs));
        } catch (IOException failure) {
            log.failUnlessOutOfSpace("repairing the log", failure);
            return false;
        }
    }

    /** Advances the cleaner's checkpoint to this offset, unless the log was truncated meanwhile. */
    public void finishCompaction(LogCompaction compaction, long endOffset) {
        if (compaction.truncations() == log.truncations.count()) {
            log.context.checkpoints().cleaned(log.partition, endOffset);
        }
    }

    /** Rolls the active segment when it is old enough, without waiting for the next record. */
    public void rollIfDue(long nowMs) {
        requireOpen();
        try {
            if (log.segments.active().isOlderThanSegmentMs(nowMs, log.config, nowMs)) {
                writer.roll(nowMs);
                log.publish();
            }
        } catch (IOException failure) {
            log.failUnlessOutOfSpace("rolling a segment", failure);
        }
    }

    /** All records below this offset are flushed. Any thread. */
    public long flushedOffset() {
        return log.flush.flushedOffset();
    }

    /** The log start offset, or an older one that a power failure would restore in a durable log. In that case a flush is due. */
    public long safeStart() {
        return Math.min(log.flush.forcedStart(), log.logStart());
    }

    /** Where recovery would have to begin: at {@link #flushedOffset}, or a little below; from any thread. */
    public long recoveryPoint() {
        return log.flush.recoveryPoint();
    }

    /** Whether a truncation waits for a flush. An append or a new leader epoch before that would wait for the disk. */
    public boolean hasUnforcedCut() {
        return log.flush.cut().isPending();
    }

    /** Whether a flush is due by {@code flush.messages}, {@code flush.ms} or {@code WriteBehind}, or after a roll or a truncation. */
    public boolean isFlushDue(long nowMs) {
        return log.flush.isDue(log.segments, log.endOffset, log.config, nowMs);
    }

    /** Prepares a flush that makes all records appended so far survive a power failure. */
    public FlushTicket prepareFlush(long nowMs) {
        requireOpen();
        return withStart(log.flush.prepare(log.segments, log.endOffset, log.truncations.count(), nowMs));
    }

    private FlushTicket withStart(FlushTicket ticket) {
        if (log.flush.isStartUnforced()) {
            ticket.include(new FlushTicket.NewStart(log, log.startOffset));
        }
        return ticket;
    }

    /** Prepares the flush that {@link #isFlushDue} asks for: after a roll only the sealed segments, otherwise all records. */
    public FlushTicket prepareDueFlush(long nowMs) {
        requireOpen();
        if (!log.flush.isFullFlushDue(log.endOffset, log.config, nowMs)) {
            return log.flush.prepareSealed(log.segments, log.truncations.count(), nowMs);
        }
        try {
            return log.config.isDurable() ? withStart(log.flush.prepareAwaited(log, nowMs)) : prepareFlush(nowMs);
        } catch (IOException failure) {
            throw log.failed("preparing a flush", failure);
        }
    }

    /** Records a completed flush. Returns false, and ignores the ticket, if the log was truncated since it was prepared. */
    public boolean flushed(FlushTicket ticket) {
        boolean valid = ticket.truncations() == log.truncations.count();
        try {
            if (valid) {
                log.flush.flushed(ticket);
            }
        } catch (IOException failure) {
            throw log.failed("noting a flush", failure);
        }
        return valid;
    }

    /** Flushes everything and closes the files. The log may be opened again. */
    @Override
    public void close() {
        if (state != State.OPEN) {
            return;
        }
        state = State.ABANDONED;
        try {
            LogClosing.run(log);
            state = State.CLOSED;
        } catch (IOException failure) {
            throw log.failed("closing", failure);
        } finally {
            log.segments.evict();
            log.producerMemory.close();
        }
    }

    /**
     * Closes the files after a failure, without writing anything. The next opening recovers the log as after a crash. Existing views and
     * slices become outdated, because that recovery may truncate their files.
     */
    public void abandon() {
        if (state == State.OPEN) {
            log.truncations.begin();
            markGone();
        }
    }

    public State state() {
        return state;
    }

    /** Takes the epochs, arrivals, high watermark, copied gaps, start offset and producer state from the log that this one is a copy of. */
    public void takeOverFrom(PartitionLog other, long nowMs) {
        requireOpen();
        log.changeEpochs(other.log.epochs());
        log.addArrivals(other.log.arrivals.arrivals());
        log.highWatermark = other.log.highWatermark;
        log.setGaps(other.log.notes.gaps());
        log.startOffset = Math.max(log.startOffset, other.log.startOffset);
        try {
            LogClosing.takeOverProducers(other.log, log, writer, nowMs);
        } catch (IOException failure) {
            throw log.failed("taking over the producers", failure);
        }
        log.publish();
    }

    /** Refuses any further use, and new readers: the folder is about to be renamed and deleted. */
    public void markGone() {
        state = State.ABANDONED;
        log.segments.markGone();
        log.producerMemory.close();
    }

    static Rejected noSpace(Path directory) {
        return new Rejected(
                Rejection.NO_SPACE,
                directory + ": no space left on the disk; nothing was written, it may be tried again");
    }

    private void requireOpen() {
        if (state != State.OPEN) {
            throw new IllegalStateException(log.partition + ": the log is " + state);
        }
    }
}
