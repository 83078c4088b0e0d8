package io.ottla.actors.partition;

import io.ottla.actors.metadata.MirrorImage;
import io.ottla.actors.partition.state.FirstSequences;
import io.ottla.actors.partition.state.RefusedBatches;
import io.ottla.actors.partition.state.TransactionCheck;
import io.ottla.actors.partition.state.TransactionGate;
import io.ottla.actors.partition.state.mirror.Freeze;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.append.Rejection;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/**
 * A leader replica. It appends batches, tracks its followers, advances the high watermark and completes waiting
 * requests.
 */
final class Leading extends LeaderRole {
    private static final short ACKS_ALL = -1;
    private static final AppendReply.Refused BEHIND_REFUSED = new AppendReply.Refused(
            Errors.NOT_ENOUGH_REPLICAS, "the batch before this one was refused; send both again", List.of(), -1L);
    private static final AppendReply.Refused HANDING_OVER = new AppendReply.Refused(
            Errors.KAFKA_STORAGE_ERROR, "the leader's disk is full; another replica takes over", List.of(), -1L);

    private static final AppendReply.Refused STORE_AHEAD = new AppendReply.Refused(
            Errors.KAFKA_STORAGE_ERROR,
            "tiered storage has records at this offset already; 'ottla tier restore --in-place' adopts them",
            List.of(),
            -1L);

    private final TransactionGate gate;
    private final FirstSequences firstSequences = new FirstSequences();
    private Partition.Lead current;

    /** The next role, if a callback has ended this one. */
    private @Nullable Role next;

    Leading(Replica replica, ReplicaLog log, Partition.Lead lead) {
        super(replica, log, lead);
        this.gate = new TransactionGate(check ->
                check.verify().accept(error -> replica.host().tell(new Partition.TransactionVerified(check, error))));
        this.current = lead;
        if (lead.mirror().isPresent()) {
            replica.host().tell(new Retry());
        }
    }

    @Override
    Role handle(Partition.Command command) {
        return switch (command) {
            case Partition.Append append -> onAppend(append);
            case Partition.FollowerFetched fetched -> onFollowerFetched(fetched);
            case Partition.VerifyTransaction verify -> onVerifyTransaction(verify);
            case Partition.TransactionVerified verified -> onTransactionVerified(verified);
            case Partition.DeleteRecords delete -> onDeleteRecords(delete);
            case Deletions.Overdue overdue -> onOverdue(overdue);
            default -> onLeaderCommand(command);
        };
    }

    private Role onVerifyTransaction(Partition.VerifyTransaction verify) {
        gate.pass(verify.check(), log::inTransaction, verify.reply()::complete);
        return this;
    }

    private Role onTransactionVerified(Partition.TransactionVerified verified) {
        gate.answered(verified.check(), verified.error());
        return next == null ? this : next;
    }

    private Role onAppend(Partition.Append append) {
        TransactionCheck check = append.check();
        if (check == null || frozen().isPresent()) {
            return appendNow(append);
        }
        gate.pass(check, log::inTransaction, error -> passed(append, check, error));
        return next == null ? this : next;
    }

    /**
     * Refuses a batch that overtakes its producer's first one. A batch that failed verification is recorded too, because it will be
     * retried.
     */
    private Errors checkFirstSequence(Partition.Append append, TransactionCheck check, Errors verification) {
        RecordBatch batch =
                log.knowsProducer(check.producerId()) ? null : append.records().firstBatch();
        boolean overtakes = batch != null
                && firstSequences.overtakes(check.producerId(), check.producerEpoch(), batch.baseSequence());
        return overtakes && verification == Errors.NONE ? Errors.OUT_OF_ORDER_SEQUENCE_NUMBER : verification;
    }

    private void passed(Partition.Append append, TransactionCheck check, Errors error) {
        Errors refusal = next == null ? checkFirstSequence(append, check, error) : Errors.KAFKA_STORAGE_ERROR;
        if (refusal == Errors.OUT_OF_ORDER_SEQUENCE_NUMBER
                && log.behindRefused(append).isPresent()) {
            log.refuseForNow(append, BEHIND_REFUSED);
            return;
        }
        if (refusal.exception() instanceof RetriableException) {
            log.refuseForNow(append, AppendReply.Refused.of(refusal));
            return;
        }
        if (refusal != Errors.NONE) {
            append.reply().complete(AppendReply.Refused.of(refusal));
            return;
        }
        Role after = appendNow(append);
        if (log.knowsProducer(check.producerId())) {
            firstSequences.forget(check.producerId());
        }
        if (after != this) {
            next = after;
        }
    }

    private Role appendNow(Partition.Append append) {
        Optional<String> frozen = frozen();
        if (frozen.isPresent() && append.origin() == AppendOrigin.CLIENT) {
            append.reply().complete(readOnly(frozen.get()));
            return this;
        }
        if (append.leaderEpoch() >= 0 && append.leaderEpoch() != leadership.leaderEpoch()) {
            append.reply().complete(AppendReply.Refused.of(Errors.NOT_LEADER_OR_FOLLOWER));
            return this;
        }
        if (wouldAssignStoredOffset()) {
            log.refuseForNow(append, STORE_AHEAD);
            return this;
        }
        if (leadership.isHandingOver()) {
            log.refuseForNow(append, HANDING_OVER);
            return this;
        }
        if (append.requiredAcks() == ACKS_ALL && !leadership.enoughInSync()) {
            log.refuseForNow(append, AppendReply.Refused.of(Errors.NOT_ENOUGH_REPLICAS));
            return this;
        }
        Optional<RefusedBatches.Batch> behindRefused = log.behindRefused(append);
        if (behindRefused.isPresent() && !log.knowsProducer(behindRefused.get().producerId())) {
            // The log accepts any first sequence number. If it stored this batch, the refused one would be out of order
            // forever.
            log.refuseForNow(append, BEHIND_REFUSED);
            return this;
        }
        Optional<RecordBatch> transactional = transactionalBatch(append);
        if (transactional.filter(this::isOutsideOfTransaction).isPresent()) {
            append.reply().complete(AppendReply.Refused.of(Errors.INVALID_TXN_STATE));
            return this;
        }
        return write(append, transactional, behindRefused.isPresent());
    }

    /** Whether the next record would get an offset that tiered storage is known to hold already (safety rule T7). */
    private boolean wouldAssignStoredOffset() {
        PartitionHandle.StoreAhead ahead = replica.handle().storeAhead();
        return ahead != null
                && ahead.history() == log.tier().history()
                && log.view().logEndOffset() < ahead.end();
    }

    private Role write(Partition.Append append, Optional<RecordBatch> transactional, boolean behindRefused) {
        long takenBefore = leadership.taken();
        Role after = Offline.ifDiskFails(replica, log, () -> {
            AppendResult result = log.append(append, leadership.leaderEpoch());
            if (result instanceof AppendResult.Appended appended) {
                transactional.filter(RecordBatch::isControlBatch).ifPresent(end -> gate.ended(end.producerId()));
                transactional.ifPresent(batch -> firstSequences.forget(batch.producerId()));
                leadership.appended(append, appended);
                watchOutsiders();
            } else if (result instanceof AppendResult.Repeated repeated) {
                leadership.repeated(append, repeated);
            } else if (result instanceof AppendResult.Rejected rejected) {
                refuse(append, rejected, behindRefused);
            }
            return this;
        });
        if (after != this) {
            if (leadership.taken() == takenBefore) {
                append.reply().complete(AppendReply.Refused.of(Errors.KAFKA_STORAGE_ERROR));
            }
            resign(Errors.KAFKA_STORAGE_ERROR);
        }
        return after;
    }

    /** The transactional batch or marker in a coordinator's append. Empty for a client's append, which has been verified already. */
    private static Optional<RecordBatch> transactionalBatch(Partition.Append append) {
        return append.origin() != AppendOrigin.CLIENT
                ? Optional.ofNullable(append.records().firstBatch()).filter(RecordBatch::isTransactional)
                : Optional.empty();
    }

    private boolean isOutsideOfTransaction(RecordBatch batch) {
        return !batch.isControlBatch() && !gate.admits(batch.producerId(), batch.producerEpoch(), log::inTransaction);
    }

    private void refuse(Partition.Append append, AppendResult.Rejected rejected, boolean behindRefused) {
        if (rejected.reason() == Rejection.NO_SPACE || rejected.reason() == Rejection.CONTRACT_UNDECIDED) {
            log.refuseForNow(append, refused(rejected));
        } else if (rejected.reason() == Rejection.TOO_MANY_PRODUCERS) {
            LimitRefusals.PRODUCER_MEMORY.add();
            log.refuseForNow(append, refused(rejected));
        } else if (rejected.reason() == Rejection.OUT_OF_ORDER_SEQUENCE && behindRefused) {
            log.refuseForNow(append, BEHIND_REFUSED);
        } else {
            append.reply().complete(refused(rejected));
        }
    }

    private AppendReply.Refused refused(AppendResult.Rejected rejected) {
        return new AppendReply.Refused(
                rejected.reason().error(),
                rejected.message(),
                rejected.recordErrors(),
                log.view().logStartOffset());
    }

    private Role onFollowerFetched(Partition.FollowerFetched fetched) {
        leadership.fetched(fetched);
        watchOutsiders();
        return this;
    }

    private Role onDeleteRecords(Partition.DeleteRecords delete) {
        if (frozen().isPresent()) {
            ErrorReplies.refuse(delete, Errors.POLICY_VIOLATION);
            return this;
        }
        return guarded(() -> leadership.deleteRecords(delete));
    }

    private Role onOverdue(Deletions.Overdue overdue) {
        leadership.overdue(overdue);
        return this;
    }

    /** Why producers are refused. Markers are still appended, so that open transactions can end. */
    private Optional<String> frozen() {
        Optional<MirrorImage> mirror = current.mirror();
        return mirror.isEmpty()
                ? Optional.empty()
                : mirror.get().writeRefusal(replica.handle().id().topic());
    }

    @Override
    boolean continuesInEpochOf(Partition.Lead lead) {
        return !lead.mirrored();
    }

    @Override
    void decided(Partition.Lead lead) {
        current = lead;
    }

    @Override
    void advance() {
        if (leadership.expireIfBlocked()) {
            advanceLater();
        }
        if (current.mirror().isPresent() && Freeze.awaitsReport(current.mirror().get(), current.partition())) {
            Freeze.report(replica.handle().id().topicId(), current.partition(), log.view())
                    .ifPresent(replica.replication().reports());
            advanceLater();
        }
    }

    @Override
    public void resign(Errors why) {
        gate.refuse(why);
        leadership.resign(why);
    }
}
