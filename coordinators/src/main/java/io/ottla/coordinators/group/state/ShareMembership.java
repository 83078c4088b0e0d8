package io.ottla.coordinators.group.state;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.consumer.HeartbeatAnswer;
import io.ottla.coordinators.group.state.share.ShareContext;
import io.ottla.coordinators.group.state.share.ShareGroup;
import io.ottla.coordinators.group.state.share.ShareGroupDescription;
import io.ottla.coordinators.group.state.share.ShareHeartbeat;
import io.ottla.coordinators.group.state.share.ShareProtocol;
import io.ottla.coordinators.group.state.share.ShareRecord;
import io.ottla.coordinators.group.state.share.StateJobs;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.protocol.Errors;

/** A share group (KIP-932) within its {@link Group}. It has no committed offsets: the share coordinator stores its progress. */
final class ShareMembership implements SeparateMembership {
    private final ShareGroup group;
    private final ShareProtocol protocol;
    final StateJobs jobs;

    ShareMembership(String id, ShareContext context) {
        this.group = new ShareGroup(id, context);
        this.protocol = new ShareProtocol(group);
        this.jobs = new StateJobs(group);
    }

    Outcome heartbeat(ShareHeartbeat ask, Reply<HeartbeatAnswer> reply, Moment now) {
        return !hasMembers() && jobs.isChanging(now)
                ? Outcome.answer(reply, HeartbeatAnswer.failed(Errors.COORDINATOR_LOAD_IN_PROGRESS))
                : protocol.heartbeat(ask, reply, now);
    }

    ShareGroupDescription describe() {
        return group.describe();
    }

    void replay(ShareRecord record) {
        group.replay(record);
    }

    @Override
    public int epoch() {
        return group.epoch();
    }

    @Override
    public int size() {
        return group.size();
    }

    @Override
    public void start(Moment now) {
        group.start(now);
        jobs.start(now);
    }

    @Override
    public void stop() {
        group.stop();
    }

    @Override
    public void refused() {
        group.refused();
    }

    @Override
    public void heardOf(String memberId, Moment now) {
        group.heardOf(memberId, now);
    }

    @Override
    public long nextDeadlineMs() {
        return Math.min(group.nextDeadlineMs(), jobs.nextDeadlineMs());
    }

    @Override
    public Outcome onTime(Moment now) {
        return jobs.nextDeadlineMs() <= now.steadyMs() ? jobs.onTime(now) : protocol.onTime(now);
    }

    @Override
    public String kind() {
        return GroupListing.SHARE;
    }

    @Override
    public String protocolType() {
        return GroupListing.SHARE;
    }

    @Override
    public String state() {
        return group.state();
    }

    @Override
    public boolean isStored() {
        return group.exists();
    }

    @Override
    public boolean hasMembers() {
        return group.size() > 0;
    }

    @Override
    public Errors checkCommit(GroupCommand.CommitOffsets commit, Moment now) {
        return Errors.GROUP_ID_NOT_FOUND;
    }

    @Override
    public Errors checkOffset(GroupCommand.CommitOffsets commit, OffsetToCommit offset) {
        return Errors.GROUP_ID_NOT_FOUND;
    }

    @Override
    public Errors checkFetch(GroupCommand.FetchOffsets fetch) {
        return Errors.GROUP_ID_NOT_FOUND;
    }

    @Override
    public Errors checkDeleteOffsets() {
        return Errors.GROUP_ID_NOT_FOUND;
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return true;
    }

    @Override
    public OptionalLong unusedSince(CommittedOffset offset) {
        return OptionalLong.empty();
    }

    @Override
    public void forget(Outcome.Builder out) {
        group.forget(out);
    }

    @Override
    public boolean rest(List<CoordinatorRecord> records) {
        return jobs.isIdle() && group.rest(records);
    }
}
