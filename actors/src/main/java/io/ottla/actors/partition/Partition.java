package io.ottla.actors.partition;

import io.ottla.actors.metadata.MirrorImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.readers.DataWaiter;
import io.ottla.actors.partition.state.FollowerFetch;
import io.ottla.actors.partition.state.ForceCheck;
import io.ottla.actors.partition.state.IsrChange;
import io.ottla.actors.partition.state.TransactionCheck;
import io.ottla.actors.partition.state.mirror.SourceAnswer;
import io.ottla.actors.reply.Reply;
import io.ottla.storage.Arrivals;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.cleaning.CompactedSegment;
import io.ottla.storage.cleaning.LogCompaction;
import io.ottla.storage.directory.FoundFuture;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.producer.ProducerStateSummary;
import io.ottla.storage.repair.RepairChange;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/**
 * The protocol of one partition replica. The replica is {@link Opening}, {@link Leading}, {@link Following}, {@link Rebuilding} or {@link
 * Offline}; it alone writes its log, so the actor is the lock.
 */
public final class Partition {
    private Partition() {}

    /** A command for a replica. No command leaves the node. */
    public sealed interface Command
            permits Append,
                    Ping,
                    VerifyTransaction,
                    AwaitData,
                    DeleteRecords,
                    DescribeProducers,
                    Lead,
                    Follow,
                    StopLeading,
                    FromLeader,
                    FromSource,
                    FollowerFetched,
                    FollowerLeft,
                    CheckFollowers,
                    RoomChanged,
                    IsrAnswered,
                    Configure,
                    CheckForced,
                    Delete,
                    Close,
                    Maintain,
                    Trim,
                    ExpireProducers,
                    Compaction,
                    ApplyRepair,
                    Move,
                    FailDisk,
                    Internal {}

    /** The commands that a replica sends to itself: timers, and the results of background work. */
    sealed interface Internal extends Command
            permits Opening.Opened,
                    Opening.OpenFailed,
                    Flushes.Forced,
                    ReplicaMove.Arrived,
                    ReplicaMove.Failed,
                    TransactionVerified,
                    Deletions.Overdue,
                    LeaderRole.Retry,
                    Rebuilding.HandedOver,
                    Rebuilding.LoadAnswered,
                    Rebuilding.Overdue,
                    Rebuilding.Resume,
                    Offline.OpenAgain,
                    PartitionActor.RunOn,
                    RemovedReplica.Quiet {}

    /** The coordinator of a transaction has answered. */
    record TransactionVerified(TransactionCheck check, Errors error) implements Internal {}

    /**
     * Appends a producer's or a coordinator's batches.
     *
     * @param records whole batches; the buffer belongs to the replica until it replies and is patched in place
     * @param requiredAcks 0 or 1: reply after the append; -1: reply once the high watermark has passed it
     * @param origin who wrote it
     * @param leaderEpoch the leader epoch that the writer expects, or -1 for any (safety rule G1)
     * @param check verifies that the transaction of a client's batch is open; null without a transaction, or to skip the verification
     * @param deadlineMs the {@code Uptime} at which the writer's request times out; {@link #NO_DEADLINE} for a writer that waits
     * @param objection why the topic's contract does not admit the batch; a duplicate is acknowledged nevertheless
     * @param reply takes the answer, always given, also for acks=0
     */
    public record Append(
            MemoryRecords records,
            short requiredAcks,
            AppendOrigin origin,
            int leaderEpoch,
            @Nullable TransactionCheck check,
            long deadlineMs,
            AppendResult.@Nullable Rejected objection,
            Reply<AppendReply> reply)
            implements Command {
        /** Waits for as long as the replica leads. A coordinator must learn what becomes of a batch that is in the log. */
        public static final long NO_DEADLINE = Long.MAX_VALUE;

        /** Batches to which no contract objects. */
        public Append(
                MemoryRecords records,
                short requiredAcks,
                AppendOrigin origin,
                int leaderEpoch,
                @Nullable TransactionCheck check,
                long deadlineMs,
                Reply<AppendReply> reply) {
            this(records, requiredAcks, origin, leaderEpoch, check, deadlineMs, null, reply);
        }

        /** Batches without a deadline. */
        public Append(
                MemoryRecords records,
                short requiredAcks,
                AppendOrigin origin,
                int leaderEpoch,
                @Nullable TransactionCheck check,
                Reply<AppendReply> reply) {
            this(records, requiredAcks, origin, leaderEpoch, check, NO_DEADLINE, reply);
        }

        /** An append without verification: the batches are not transactional, or their transaction was {@link VerifyTransaction verified}. */
        public Append(
                MemoryRecords records,
                short requiredAcks,
                AppendOrigin origin,
                int leaderEpoch,
                Reply<AppendReply> reply) {
            this(records, requiredAcks, origin, leaderEpoch, null, reply);
        }

        /** A coordinator's append, which is valid only in this leader epoch. */
        public static Append ofCoordinator(
                MemoryRecords records, short requiredAcks, int leaderEpoch, Reply<AppendReply> reply) {
            return new Append(records, requiredAcks, AppendOrigin.COORDINATOR, leaderEpoch, null, reply);
        }

        /** The append of a transaction marker. With {@code ofNextEpoch}, the marker must carry the producer's next epoch. */
        public static Append ofMarker(
                MemoryRecords marker, boolean ofNextEpoch, int leaderEpoch, Reply<AppendReply> reply) {
            AppendOrigin origin = ofNextEpoch ? AppendOrigin.NEXT_EPOCH_MARKER : AppendOrigin.COORDINATOR;
            return new Append(marker, (short) -1, origin, leaderEpoch, null, reply);
        }
    }

    /** Makes sure that a transaction is open, so that a coordinator may append batches to it until its marker comes. */
    public record VerifyTransaction(TransactionCheck check, Reply<Errors> reply) implements Command {}

    /**
     * Registers a reader that found too little, behind the commands sent before. Fetches use {@link PartitionHandle#await}.
     *
     * @param offset the waiter is woken when there is something to read at or past this offset
     * @param committedOnly whether it waits for the last stable offset rather than the high watermark
     */
    public record AwaitData(DataWaiter waiter, long offset, boolean committedOnly) implements Command {}

    /**
     * Moves the log start up (DeleteRecords).
     *
     * @param beforeOffset the new first offset; -1 for the high watermark
     * @param patience how long to wait until the followers have moved their log start too
     */
    public record DeleteRecords(long beforeOffset, Duration patience, Reply<RecordsDeleted> reply) implements Command {}

    /** The outcome of {@link DeleteRecords}: the low watermark, or -1 with an error. */
    public record RecordsDeleted(Errors error, long lowWatermark) {}

    /** Asks for the idempotent producers this leader knows. */
    public record DescribeProducers(Reply<ProducersDescribed> reply) implements Command {}

    /** The outcome of {@link DescribeProducers}. */
    public record ProducersDescribed(Errors error, List<ProducerStateSummary> producers) {}

    /** This replica is the leader of the partition as the controller decided it. */
    public record Lead(PartitionImage partition, Optional<MirrorImage> mirror) implements Command {
        /** The command for a topic that is not part of a link. */
        public Lead(PartitionImage partition) {
            this(partition, Optional.empty());
        }

        boolean mirrored() {
            return mirror.isPresent() && mirror.get().state().mirrored();
        }
    }

    /**
     * The source cluster's answer to a mirror's fetch.
     *
     * @param feed the feed it came by; answers of a closed feed are ignored
     * @param followsCuts the link's {@code ottla.mirror.follow.cuts}
     */
    public record FromSource(SourceFeed feed, SourceAnswer answer, boolean followsCuts) implements Command {}

    /** This replica follows the leader that the metadata names, or waits while there is none. */
    public record Follow(PartitionImage partition) implements Command {}

    /**
     * This replica must stop leading before it learns who leads: its node is fenced, or a follower has fetched with a newer leader epoch
     * (safety rule M7).
     *
     * @param leaderEpoch the newest epoch that it must not lead in
     */
    public record StopLeading(int leaderEpoch) implements Command {}

    /** Runs the reply when the replica handles this command, which is only after its log has been opened. */
    public record Ping(Runnable reply) implements Command {}

    /**
     * What the leader answered to this replica's fetch.
     *
     * @param feed the feed it came by; responses of an earlier feed are ignored
     * @param error NONE, OFFSET_OUT_OF_RANGE or OFFSET_MOVED_TO_TIERED_STORAGE
     * @param diverging the leader's diverging epoch and its end offset; null if the logs do not diverge
     * @param records batches to append; their memory is valid until the follower's next fetch
     * @param highWatermark the leader's high watermark
     * @param logStartOffset the leader's log start; its local log start with OFFSET_MOVED_TO_TIERED_STORAGE
     * @param replacedBelow the newer records that superseded those compacted out of these batches all lie below this offset
     * @param arrivals when the late records from the fetched offset on arrived
     */
    public record FromLeader(
            LeaderFeed feed,
            Errors error,
            @Nullable EpochEndOffset diverging,
            MemoryRecords records,
            long highWatermark,
            long logStartOffset,
            long replacedBelow,
            Arrivals arrivals)
            implements Command {
        /** A response from a leader that does not say how far its log is compacted, and has no late records. */
        public FromLeader(
                LeaderFeed feed,
                Errors error,
                @Nullable EpochEndOffset diverging,
                MemoryRecords records,
                long highWatermark,
                long logStartOffset) {
            this(feed, error, diverging, records, highWatermark, logStartOffset, highWatermark, Arrivals.NONE);
        }
    }

    /**
     * A follower has fetched.
     *
     * @param leaderEpoch the leader epoch that it fetched in
     */
    public record FollowerFetched(int leaderEpoch, FollowerFetch fetch) implements Command {}

    /**
     * A follower has stopped fetching this partition in this session. Its replica may be gone although its broker is alive.
     *
     * @param session the number of that fetch session
     */
    public record FollowerLeft(int replica, long session) implements Command {}

    /** Checks which followers must leave or may join the ISR. Sent periodically, and when brokers come or go. */
    public record CheckFollowers() implements Command {}

    /** The replica's log directory has become full, or has room again. */
    record RoomChanged() implements Command {}

    /** The controller's answer to a proposal. */
    public record IsrAnswered(IsrChange change, Errors error) implements Command {}

    /** New settings. */
    public record Configure(PartitionActor.Settings settings) implements Command {}

    /** Asks a durable replica whether it has forced the records from before it became durable. A replica without a log ignores it. */
    public record CheckForced(ForceCheck check) implements Command {}

    /**
     * Removes the replica and its files. {@code done} completes when the log's folder name is free again.
     *
     * @param keepsFiles whether the files are kept for a while as a stray log, because the metadata that lacks the replica may be outdated
     */
    public record Delete(boolean keepsFiles, Reply<Boolean> done) implements Command {}

    /** Flushes and closes the log, then stops. */
    public record Close(Reply<Boolean> done) implements Command {}

    /** Runs what is due: retention, rolling by time, flushing by time. Sent by the node's one timer wheel (safety R8). */
    public record Maintain(long nowMs) implements Command {}

    /**
     * Frees the disk of a tiered replica. Segments that the store does not hold stay, whatever is asked.
     *
     * @param belowOffset the sealed segments wholly below it are deleted
     * @param rollAt the active segment is sealed if it begins at this offset; -1 for none
     */
    public record Trim(long belowOffset, long rollAt) implements Command {}

    /** Forgets idempotent producers that have been silent for so long. */
    public record ExpireProducers(long nowMs, long silenceMs) implements Command {}

    /**
     * Moves the replica's log to another directory while the replica keeps working. Naming its current directory cancels a move.
     *
     * @param found the copy that an earlier move has left there, if any
     * @param reply NONE when the move has begun
     */
    public record Move(ReplicaLocation target, MovePace pace, Optional<FoundFuture> found, Reply<Errors> reply)
            implements Command {}

    /** Applies a change that a check or a repair of the log asks for. The reply is false if the change no longer applies. */
    public record ApplyRepair(RepairChange change, Reply<Boolean> reply) implements Command {}

    /** The disk of a log directory has failed. A replica in that directory goes offline, and a move to it ends. */
    public record FailDisk(LogDirectory directory, Throwable cause) implements Command {}

    /**
     * The steps of a compaction that a cleaner's thread asks of the replica, because only the replica may change the log. Followers compact
     * too.
     */
    public sealed interface Compaction extends Command
            permits StartCompaction, ReplaceSegments, FinishCompaction, CompactionFailed {}

    /** Asks for a compaction to run; empty when the replica is in no state for one. */
    public record StartCompaction(long nowMs, Reply<Optional<LogCompaction>> reply) implements Compaction {}

    /** Swaps a compacted segment into the log. The reply is false if the compaction is no longer valid. */
    public record ReplaceSegments(CompactedSegment compacted, Reply<Boolean> reply) implements Compaction {}

    /** A compaction has failed: perhaps because the disk did. */
    public record CompactionFailed(Throwable cause) implements Compaction {}

    /** Notes that everything below an offset is compacted; false when the replica is gone. */
    public record FinishCompaction(LogCompaction compaction, long endOffset, Reply<Boolean> reply)
            implements Compaction {}
}
