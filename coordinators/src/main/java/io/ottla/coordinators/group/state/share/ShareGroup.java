package io.ottla.coordinators.group.state.share;

import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.consumer.Deadlines;
import io.ottla.coordinators.group.state.consumer.MetadataWatch;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The members and partitions of a share group, as its records tell them. {@link ShareProtocol} and {@link StateJobs} decide. */
public final class ShareGroup {
    /** Kafka's groups begin in this epoch, so that no member's epoch can be mistaken for a join. */
    private static final ShareRecord.Stamp FIRST = new ShareRecord.Stamp(1, 0);

    final String id;
    final ShareContext context;
    final Map<String, ShareSubscription> subscriptions = new TreeMap<>();
    final Map<String, PartitionSet> targets = new HashMap<>();
    final Map<String, ShareAssignment> assignments = new HashMap<>();
    final Deadlines deadlines = new Deadlines();
    final MetadataWatch metadata = new MetadataWatch();
    ShareRecord.Stamp epoch = FIRST;
    ShareRecord.Stamp targetEpoch = FIRST;
    StatePartitions states = StatePartitions.NONE;
    private boolean exists;
    private boolean live;

    /** A group that has no records yet. */
    public ShareGroup(String id, ShareContext context) {
        this.id = id;
        this.context = context;
    }

    /** Whether the log has it. */
    public boolean exists() {
        return exists;
    }

    /** Its epoch. */
    public int epoch() {
        return epoch.epoch();
    }

    /** How many members it has. */
    public int size() {
        return subscriptions.size();
    }

    /** Where it stands, as clients call it. */
    public String state() {
        return subscriptions.isEmpty() ? "Empty" : "Stable";
    }

    /** Changes the group as a committed record says. */
    public void replay(ShareRecord record) {
        int before = size();
        switch (record) {
            case ShareRecord.GroupEpoch group -> {
                exists = group.value().isPresent();
                epoch = group.value().orElse(FIRST);
            }
            case ShareRecord.TargetEpoch target -> targetEpoch = target.value().orElse(FIRST);
            case ShareRecord.Subscribed member -> {
                subscriptions.compute(
                        member.memberId(), (key, old) -> member.value().orElse(null));
                if (member.value().isEmpty()) {
                    deadlines.forget(member.memberId());
                }
            }
            case ShareRecord.Targeted member ->
                targets.compute(member.memberId(), (key, old) -> member.value().orElse(null));
            case ShareRecord.Assigned member ->
                assignments.compute(
                        member.memberId(), (key, old) -> member.value().orElse(null));
            default -> {
                states = ((ShareRecord.States) record).value().orElse(StatePartitions.NONE);
                metadata.forget();
            }
        }
        if (live) {
            context.load().changed(size() - before);
        }
    }

    /** The log is replayed. Every member gets a whole session to find this coordinator. */
    public void start(Moment now) {
        live = true;
        context.load().changed(size());
        subscriptions.keySet().forEach(member -> heardOf(member, now));
    }

    /** This coordinator gives the group up. */
    public void stop() {
        if (live) {
            live = false;
            context.load().changed(-size());
        }
    }

    /** Records were refused, so the next heartbeat decides everything again. */
    public void refused() {
        metadata.forget();
    }

    /** A member's session begins anew. */
    public void heardOf(String memberId, Moment now) {
        if (subscriptions.containsKey(memberId)) {
            beginSession(memberId, now);
        }
    }

    void beginSession(String memberId, Moment now) {
        deadlines.heardOf(memberId, now.steadyMs() + context.settings().get().sessionTimeoutMs());
    }

    /** When a session may end at the earliest, steady clock. */
    public long nextDeadlineMs() {
        return deadlines.next();
    }

    /** The group as administrators see it. */
    public ShareGroupDescription describe() {
        List<ShareGroupDescription.Member> members = new ArrayList<>();
        subscriptions.forEach((member, subscription) ->
                members.add(new ShareGroupDescription.Member(member, subscription, assignmentOf(member))));
        return new ShareGroupDescription(
                Optional.empty(),
                state(),
                epoch(),
                targetEpoch.epoch(),
                members,
                states.initialized(),
                states.added(context.topics().get()));
    }

    ShareAssignment assignmentOf(String memberId) {
        return assignments.getOrDefault(memberId, ShareAssignment.FRESH);
    }

    /** Writes the next epoch, and returns it. */
    int bump(long metadataHash, Outcome.Builder out) {
        out.write(new ShareRecord.GroupEpoch(id, Optional.of(new ShareRecord.Stamp(epoch() + 1, metadataHash))));
        return epoch() + 1;
    }

    void write(StatePartitions next, Outcome.Builder out) {
        if (!next.equals(states)) {
            out.write(new ShareRecord.States(id, Optional.of(next)));
        }
    }

    /** Adds the records that restore the group, and returns true, if nothing is left of its members. */
    public boolean rest(List<CoordinatorRecord> records) {
        if (exists) {
            records.add(new ShareRecord.GroupEpoch(id, Optional.of(epoch)));
        }
        if (!targetEpoch.equals(FIRST)) {
            records.add(new ShareRecord.TargetEpoch(id, Optional.of(targetEpoch)));
        }
        if (!states.equals(StatePartitions.NONE)) {
            records.add(new ShareRecord.States(id, Optional.of(states)));
        }
        return subscriptions.isEmpty() && targets.isEmpty() && assignments.isEmpty();
    }

    /** Writes the records that delete the group, which has no members. */
    public void forget(Outcome.Builder out) {
        out.write(new ShareRecord.States(id, Optional.empty()));
        out.write(new ShareRecord.TargetEpoch(id, Optional.empty()));
        out.write(new ShareRecord.GroupEpoch(id, Optional.empty()));
    }
}
