package io.ottla.actors.partition;

import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.state.FollowerFetch;
import io.ottla.actors.partition.state.IsrChange;
import io.ottla.actors.partition.state.LeaderState;
import io.ottla.actors.partition.state.LogEnd;
import io.ottla.storage.LogView;
import io.ottla.storage.append.AppendResult;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/**
 * One term as leader: follower progress, and the requests that wait for records to be committed. Every change ends in {@link #progressed},
 * which publishes the view before it answers those requests.
 */
final class Leadership {
    private static final short ACKS_ALL = -1;

    private final Replica replica;
    private final ReplicaLog log;
    private final PendingReplies pending = new PendingReplies();
    private final Deletions deletions = new Deletions();
    private final boolean mirrored;
    private int leaderEpoch;
    private LeaderState state;
    private long taken;
    private long electedAtOffset;

    Leadership(Replica replica, ReplicaLog log, Partition.Lead lead) {
        PartitionImage partition = lead.partition();
        this.mirrored = lead.mirrored();
        this.replica = replica;
        this.log = log;
        this.leaderEpoch = partition.leaderEpoch();
        this.state = elected(partition);
        progressed();
        replica.events().leading(replica.handle(), leaderEpoch);
    }

    private LeaderState elected(PartitionImage partition) {
        log.giveUpDamage(partition);
        // The log of a mirror keeps the epochs of its source (safety rule L4).
        if (!mirrored) {
            log.startLeaderEpoch(partition.leaderEpoch());
        }
        // Recovered records count only once they are fsynced, and there may be no append to trigger that.
        log.flushes().startIfDue();
        LogView view = log.view();
        electedAtOffset = view.logEndOffset();
        LeaderState elected = new LeaderState(
                replica.nodeId(),
                partition,
                log.rules(),
                new LogEnd(view.logEndOffset(), log.flushes().safeEnd()),
                view.highWatermark(),
                replica.replication().brokers(),
                replica.uptimeMs());
        elected.setRoom(replica.hasRoom());
        return elected;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    boolean enoughInSync() {
        return state.enoughInSync();
    }

    /** Whether appends are refused, because the disk is full and another replica is about to lead. */
    boolean isHandingOver() {
        return state.isHandingOver();
    }

    /** Applies new partition metadata in which this replica is still the leader. */
    void decided(PartitionImage partition) {
        if (partition.leaderEpoch() > leaderEpoch) {
            leaderEpoch = partition.leaderEpoch();
            state = elected(partition);
            replica.events().leading(replica.handle(), leaderEpoch);
        } else if (partition.leaderEpoch() == leaderEpoch) {
            state.decided(partition, replica.uptimeMs());
        }
        inSyncChanged();
        deletions.complete(lowWatermark());
    }

    /** The log has new settings, or a new pointer into tiered storage. */
    void configured() {
        state.configured(log.rules(), replica.uptimeMs());
        log.flushes().startIfDue();
        inSyncChanged();
        deletions.complete(lowWatermark());
    }

    private void inSyncChanged() {
        progressed();
        propose();
    }

    /** While too few replicas are in sync, answers the appends that have timed out. Returns whether others may yet time out. */
    boolean expireIfBlocked() {
        return !state.enoughInSync() && pending.expire(replica.uptimeMs());
    }

    /** Counts the appends whose reply this object has taken over. If such an append fails later, the caller must not answer it again. */
    long taken() {
        return taken;
    }

    /** Records an append, and answers it once it is as durable as its {@code acks} require. */
    void appended(Partition.Append append, AppendResult.Appended appended) {
        log.flushes().startIfDue();
        state.appended(log.view().logEndOffset(), log.flushes().safeEnd(), replica.uptimeMs());
        answerOnceSafe(
                append,
                appended.lastOffset(),
                new AppendReply.Accepted(
                        appended.baseOffset(),
                        appended.lastOffset(),
                        appended.logAppendTimeMs(),
                        appended.logStartOffset()));
    }

    /** Answers an old duplicate once the original is durable enough. Its age alone does not make it committed. */
    void repeated(Partition.Append append, AppendResult.Repeated repeated) {
        answerOnceSafe(append, repeated.below() - 1, new AppendReply.Repeated(repeated.logStartOffset()));
    }

    private void answerOnceSafe(Partition.Append append, long lastOffset, AppendReply answer) {
        PendingReplies.Pending reply =
                new PendingReplies.Pending(lastOffset, append.deadlineMs(), append.reply(), answer);
        if (append.requiredAcks() == ACKS_ALL) {
            pending.awaitWatermark(reply);
        } else {
            pending.awaitDisk(reply);
        }
        if (append.reply() instanceof AppendReply.Withdrawable sender) {
            sender.stored();
        }
        taken++;
        progressed();
    }

    /** Handles the end of an fsync. */
    void forced(Flushes.Forced forced) {
        log.flushes().ended(forced);
        log.flushes().startIfDue();
        boolean moved = state.appended(log.view().logEndOffset(), log.flushes().safeEnd(), replica.uptimeMs());
        if (moved || !pending.isEmpty()) {
            progressed();
        }
        if (!deletions.isEmpty()) {
            deletions.complete(lowWatermark());
        }
    }

    void fetched(Partition.FollowerFetched fetched) {
        if (fetched.leaderEpoch() != leaderEpoch) {
            return;
        }
        FollowerFetch fetch = fetched.fetch();
        long nowMs = replica.uptimeMs();
        if (state.fetched(fetch, nowMs)) {
            progressed();
        }
        if (!deletions.isEmpty()) {
            deletions.complete(lowWatermark());
        }
        if (state.isReadyToJoin(fetch.replica(), nowMs) || !fetch.hasRoom() || state.isHandingOver()) {
            propose();
        }
    }

    /** The log has moved to another directory, or a mirror has appended to it. */
    void logChanged() {
        log.flushes().startIfDue();
        state.appended(log.view().logEndOffset(), log.flushes().safeEnd(), replica.uptimeMs());
        progressed();
    }

    void left(Partition.FollowerLeft left) {
        if (state.left(left.replica(), left.session(), replica.uptimeMs())) {
            progressed();
        }
    }

    /** Re-evaluates the ISR and the waiting requests: periodically, when brokers come or go, and when the disk fills up or has room again. */
    void check() {
        state.setRoom(replica.hasRoom());
        pending.expire(replica.uptimeMs());
        if (state.hasFollowers()) {
            elapsed();
            deletions.complete(lowWatermark());
            propose();
        }
    }

    /** Whether a timer is needed: the high watermark waits for a follower outside the ISR, or a refused proposal waits out its pause. */
    boolean awaitsOutsider() {
        return state.awaitsOutsider() || state.isPaused();
    }

    /** Lets the high watermark pass a follower that has not joined the ISR in time, and repeats a refused proposal. */
    void elapsed() {
        if (state.elapsed(replica.uptimeMs())) {
            progressed();
        }
        propose(state.proposeAfterPause(replica.uptimeMs()));
    }

    /** Handles the controller's answer to an ISR proposal. */
    void answered(Partition.IsrAnswered answered) {
        if (state.answered(answered.change(), answered.error(), replica.uptimeMs())) {
            progressed();
        }
        if (answered.error() != Errors.NONE) {
            propose(state.proposeInsteadOf(answered.change(), replica.uptimeMs()));
        }
    }

    private void propose() {
        propose(state.propose(replica.uptimeMs()));
    }

    private void propose(Optional<IsrChange> due) {
        due.ifPresent(change -> replica.replication().proposals().propose(replica.handle(), change));
    }

    /** Moves the log start, and answers when the followers have done so too. */
    void deleteRecords(Partition.DeleteRecords delete) {
        long highWatermark = state.highWatermark();
        long before = delete.beforeOffset() == -1 ? highWatermark : delete.beforeOffset();
        if (before < 0 || before > highWatermark) {
            delete.reply().complete(new Partition.RecordsDeleted(Errors.OFFSET_OUT_OF_RANGE, -1));
            return;
        }
        log.advanceLogStart(before);
        log.flushes().startIfDue();
        progressed();
        if (lowWatermark() >= before) {
            delete.reply().complete(new Partition.RecordsDeleted(Errors.NONE, lowWatermark()));
        } else {
            deletions.await(replica.host(), new Partition.DeleteRecords(before, delete.patience(), delete.reply()));
        }
    }

    void overdue(Deletions.Overdue overdue) {
        deletions.expire(overdue, lowWatermark());
    }

    private long lowWatermark() {
        return state.lowWatermark(log.files().safeStart());
    }

    /** Publishes the current view, then answers the appends that have become durable enough. */
    void progressed() {
        log.updateHighWatermark(state.highWatermark());
        LogView view = log.view();
        // The start of a tiered log is in the metadata, so a follower's own log start does not matter.
        state.setDeletedBelow(log.isTiered() ? 0 : view.logStartOffset());
        replica.publish(PartitionView.Role.LEADING, leaderEpoch, view, electedAtOffset);
        pending.complete(state.safeEnd(), state.highWatermark());
    }

    /** Ends the term, and fails all waiting requests. The next leader decides whether their uncommitted records survive. */
    void resign(Errors why) {
        pending.refuse(why);
        deletions.refuse(why);
        replica.events().resigned(replica.handle());
    }
}
