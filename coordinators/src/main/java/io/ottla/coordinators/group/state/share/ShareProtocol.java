package io.ottla.coordinators.group.state.share;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.coordinators.group.state.consumer.HeartbeatAnswer;
import io.ottla.coordinators.group.state.consumer.MetadataWatch;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import org.apache.kafka.common.protocol.Errors;

/** Handles the heartbeats and time-outs of a share group's members. Nothing is revoked first: a partition may be with several members. */
public final class ShareProtocol {
    /** While states are created, members ask this often, so that they learn of their partitions soon. */
    private static final int WAITING_INTERVAL_MS = 100;

    private final ShareGroup group;

    /** The protocol of one group. */
    public ShareProtocol(ShareGroup group) {
        this.group = group;
    }

    /** A member joins, is alive, or leaves. */
    public Outcome heartbeat(ShareHeartbeat ask, Reply<HeartbeatAnswer> reply, Moment now) {
        Optional<GroupError> refusal = refusal(ask);
        if (refusal.isPresent()) {
            return Outcome.answer(reply, HeartbeatAnswer.refused(refusal.get()));
        }
        Outcome.Builder out = new Outcome.Builder();
        HeartbeatAnswer answer;
        if (ask.memberEpoch() == ShareHeartbeat.LEAVE) {
            remove(List.of(ask.memberId()), out);
            answer = HeartbeatAnswer.left(ask.memberId(), ask.memberEpoch());
        } else {
            answer = stay(ask, now, out);
        }
        out.answer(reply, answer, HeartbeatAnswer::failed);
        return out.build();
    }

    private Optional<GroupError> refusal(ShareHeartbeat ask) {
        ShareSettings settings = group.context.settings().get();
        boolean known = group.subscriptions.containsKey(ask.memberId());
        if (ask.bytes() > settings.maxSubscriptionBytes()) {
            return Optional.of(GroupError.of(Errors.INVALID_REQUEST, "The subscription is too large."));
        }
        if (ask.memberEpoch() == ShareHeartbeat.JOIN) {
            return known || group.size() < settings.maxSize()
                    ? Optional.empty()
                    : Optional.of(GroupError.of(
                            Errors.GROUP_MAX_SIZE_REACHED,
                            "The share group has " + settings.maxSize() + " members, which is group.share.max.size."));
        }
        if (!known) {
            return Optional.of(GroupError.of(
                    Errors.UNKNOWN_MEMBER_ID, "The group " + group.id + " has no member " + ask.memberId() + "."));
        }
        ShareAssignment told = group.assignmentOf(ask.memberId());
        // The previous epoch is right if the answer that told the new one was lost.
        boolean fits = ask.memberEpoch() == ShareHeartbeat.LEAVE
                || ask.memberEpoch() == told.memberEpoch()
                || ask.memberEpoch() == told.previousEpoch();
        return fits
                ? Optional.empty()
                : Optional.of(GroupError.of(
                        Errors.FENCED_MEMBER_EPOCH,
                        "The member is in epoch " + told.memberEpoch() + ", not " + ask.memberEpoch()
                                + ". It must join again."));
    }

    private HeartbeatAnswer stay(ShareHeartbeat ask, Moment now, Outcome.Builder out) {
        String memberId = ask.memberId();
        ShareSubscription before = group.subscriptions.get(memberId);
        ShareSubscription subscription = ask.subscription(before);
        if (!subscription.equals(before)) {
            out.write(new ShareRecord.Subscribed(group.id, memberId, Optional.of(subscription)));
        }
        ShareDraft draft = new ShareDraft(group, now, out);
        draft.update(memberId, subscription);
        ShareAssignment told = group.assignmentOf(memberId);
        ShareAssignment next = draft.assign(memberId, told, subscription.topicNames());
        group.beginSession(memberId, now);
        boolean tells = ask.topicNames().isPresent()
                || ask.memberEpoch() != told.memberEpoch()
                || !next.partitions().equals(told.partitions());
        int intervalMs = group.context
                .settings()
                .get()
                .heartbeatIntervalMs()
                .orElseGet(() -> draft.isInitializing()
                        ? WAITING_INTERVAL_MS
                        : group.context.load().heartbeatIntervalMs());
        return new HeartbeatAnswer(
                Errors.NONE,
                Optional.empty(),
                memberId,
                next.memberEpoch(),
                intervalMs,
                tells ? Optional.of(next.partitions()) : Optional.empty());
    }

    /** Removes the members that were silent for too long. */
    public Outcome onTime(Moment now) {
        List<String> overdue = group.deadlines.takeOverdue(now.steadyMs()).stream()
                .filter(group.subscriptions::containsKey)
                .sorted()
                .toList();
        // If the records are refused, the next deadline tries again.
        overdue.forEach(member -> group.beginSession(member, now));
        Outcome.Builder out = new Outcome.Builder();
        remove(overdue, out);
        return out.build();
    }

    private void remove(List<String> members, Outcome.Builder out) {
        if (members.isEmpty()) {
            return;
        }
        Map<String, SortedSet<String>> remaining = ShareDraft.topicNames(group);
        for (String member : members) {
            remaining.remove(member);
            out.write(new ShareRecord.Assigned(group.id, member, Optional.empty()));
            out.write(new ShareRecord.Targeted(group.id, member, Optional.empty()));
            out.write(new ShareRecord.Subscribed(group.id, member, Optional.empty()));
        }
        group.bump(
                MetadataWatch.hash(
                        ShareDraft.union(remaining), group.context.topics().get()),
                out);
    }
}
