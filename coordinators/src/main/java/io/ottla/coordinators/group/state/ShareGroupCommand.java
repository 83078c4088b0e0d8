package io.ottla.coordinators.group.state;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.coordinators.group.state.consumer.HeartbeatAnswer;
import io.ottla.coordinators.group.state.share.ShareGroupDescription;
import io.ottla.coordinators.group.state.share.ShareHeartbeat;
import io.ottla.coordinators.group.state.share.StateJob;
import io.ottla.coordinators.runtime.state.CommandOrdering;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import io.ottla.coordinators.share.state.SharePartitionId;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;

/** A command that applies only to share groups. */
public sealed interface ShareGroupCommand extends GroupCommand {
    /** A member joins, says that it is alive, or leaves. */
    record Heartbeat(String groupId, ShareHeartbeat ask, Reply<HeartbeatAnswer> reply) implements ShareGroupCommand {
        @Override
        public String memberId() {
            return ask.memberId();
        }

        @Override
        public void refuse(Errors error) {
            reply.complete(HeartbeatAnswer.failed(error));
        }

        @Override
        public Outcome decideIn(Group group, Moment now) {
            return group.asShareGroup(ask.memberEpoch() == ShareHeartbeat.JOIN)
                    .map(shares -> shares.heartbeat(ask, reply, now))
                    .orElseGet(
                            () -> Outcome.answer(reply, HeartbeatAnswer.refused(group.notOfKind(GroupListing.SHARE))));
        }

        /** A join must see the offsets that are being committed, which make the group a classic one. */
        @Override
        public CommandOrdering pace() {
            return CommandOrdering.AFTER_ALL_WRITES;
        }
    }

    /** Asks who is in the group, and which partitions have a state. */
    record Describe(String groupId, Reply<ShareGroupDescription> reply) implements ShareGroupCommand {
        @Override
        public void refuse(Errors error) {
            reply.complete(ShareGroupDescription.refused(new GroupError(error, Optional.empty())));
        }

        @Override
        public Outcome decideIn(Group group, Moment now) {
            return Outcome.answer(
                    reply,
                    group.asShareGroup(false)
                            .map(ShareMembership::describe)
                            .orElseGet(() -> ShareGroupDescription.refused(group.notOfKind(GroupListing.SHARE))));
        }

        @Override
        public boolean mostlyReads() {
            return true;
        }
    }

    /** Sets the start offsets of an empty group. */
    record Reset(String groupId, Map<SharePartitionId, Long> offsets, Reply<Errors> reply)
            implements ShareGroupCommand {
        @Override
        public void refuse(Errors error) {
            reply.complete(error);
        }

        @Override
        public Outcome decideIn(Group group, Moment now) {
            return group.asShareGroup(true)
                    .map(shares -> shares.jobs.reset(offsets, reply, now))
                    .orElseGet(() -> Outcome.answer(reply, Errors.GROUP_ID_NOT_FOUND));
        }

        @Override
        public CommandOrdering pace() {
            return CommandOrdering.AFTER_ALL_WRITES;
        }
    }

    /** Deletes an empty group's states of these topics. */
    record DeleteStates(String groupId, Set<Uuid> topics, Reply<Errors> reply) implements ShareGroupCommand {
        @Override
        public void refuse(Errors error) {
            reply.complete(error);
        }

        @Override
        public Outcome decideIn(Group group, Moment now) {
            return group.asShareGroup(false)
                    .map(shares -> shares.jobs.deleteTopics(topics, reply, now))
                    .orElseGet(() -> Outcome.answer(reply, Errors.GROUP_ID_NOT_FOUND));
        }
    }

    /** The share coordinators have answered a job of the group. */
    record JobEnded(StateJob job, Errors result) implements ShareGroupCommand {
        @Override
        public String groupId() {
            return job.groupId();
        }

        @Override
        public void refuse(Errors error) {
            job.done().complete(error);
        }

        @Override
        public Outcome decideIn(Group group, Moment now) {
            return group.asShareGroup(true)
                    .map(shares -> shares.jobs.ended(job, result, now))
                    .orElseGet(() -> Outcome.answer(job.done(), Errors.GROUP_ID_NOT_FOUND));
        }
    }
}
