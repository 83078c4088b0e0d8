package io.ottla.coordinators.group.state.streams;

import io.ottla.coordinators.group.state.assignor.TopicsView;
import io.ottla.coordinators.group.state.consumer.Deadlines;
import io.ottla.coordinators.group.state.consumer.MemberState;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A streams group as its records tell it, and what its coordinator keeps in memory only. {@link StreamsProtocol} decides. */
public final class StreamsGroup {
    /** Kafka's groups begin in epoch 1, so that no member's epoch can be mistaken for a join. */
    private static final StreamsRecord.Epoch FIRST = new StreamsRecord.Epoch(1, 0, -1, new TreeMap<>());

    private static final StreamsRecord.Computed NEVER = new StreamsRecord.Computed(1, 0);

    final String id;
    final StreamsContext context;
    final Roster roster = new Roster();
    StreamsRecord.Epoch epoch = FIRST;
    StreamsRecord.Computed computed = NEVER;
    Topology topology = Topology.NONE;

    final Deadlines deadlines = new Deadlines();
    final Endpoints endpoints = new Endpoints();
    final Reminders reminders = new Reminders();
    final Map<String, ChangelogOffsets> progress = new HashMap<>();

    /** The member that asked the application to stop. The request lasts until the group is empty. */
    Optional<String> stoppedBy = Optional.empty();

    /** When the initial delay ends, steady clock. */
    long delayedUntilMs = Long.MIN_VALUE;

    private final MetadataWatch metadata = new MetadataWatch();
    private final ReplacedTopics replaced = new ReplacedTopics();
    private @Nullable Layout layout;
    private @Nullable String state;
    private boolean exists;
    private boolean live;

    /** A group that has no records yet. */
    public StreamsGroup(String id, StreamsContext context) {
        this.id = id;
        this.context = context;
    }

    /** Whether the log has it. */
    public boolean exists() {
        return exists;
    }

    /** Its epoch. */
    public int epoch() {
        return epoch.number();
    }

    /** How many members it has. */
    public int size() {
        return roster.members.size();
    }

    /** Where it stands, as clients call it. */
    public String state() {
        if (state == null) {
            state = findState();
        }
        return state;
    }

    private String findState() {
        if (size() == 0) {
            return "Empty";
        } else if (epoch.readyTopologyEpoch() != topology.epoch()) {
            return "NotReady";
        } else if (epoch() > computed.epoch()) {
            return "Assigning";
        }
        boolean settled = roster.members.keySet().stream()
                .allMatch(member -> roster.assignment(member).isSettledIn(computed.epoch()));
        return settled ? "Stable" : "Reconciling";
    }

    /** What a member was told; empty if the group has no such member. */
    public Optional<TaskAssignment> assignment(String memberId) {
        return roster.member(memberId).map(member -> roster.assignment(memberId));
    }

    /** The subtopologies that read a topic. */
    public Stream<String> readersOf(String topic) {
        return topology.subtopologies().stream()
                .filter(part -> part.inputs().anyMatch(topic::equals))
                .map(Topology.Subtopology::id);
    }

    /** Whether a member in this epoch may still have offsets of an earlier topic of this name. */
    public boolean wasReplacedSince(String topic, int memberEpoch) {
        var _ = layout();
        return replaced.wasDeletedSince(topic, memberEpoch);
    }

    /** Changes the group as a committed record says. */
    public void replay(StreamsRecord record) {
        state = null;
        switch (record) {
            case StreamsRecord.GroupEpoch group -> {
                exists = group.value().isPresent();
                epoch = group.value().orElse(FIRST);
            }
            case StreamsRecord.TargetEpoch target -> computed = target.value().orElse(NEVER);
            case StreamsRecord.TopologySet set -> {
                topology = set.value().orElse(Topology.NONE);
                layout = null;
                replaced.look(topology.topics(), context.topics().get(), epoch());
            }
            case StreamsRecord.Joined member -> replayMember(member);
            case StreamsRecord.Targeted target -> roster.replay(target);
            default -> roster.replay((StreamsRecord.Assigned) record);
        }
    }

    private void replayMember(StreamsRecord.Joined member) {
        int before = size();
        roster.replay(member);
        if (member.value().isEmpty()) {
            forgetVolatile(member.memberId());
        }
        if (size() == 0) {
            stoppedBy = Optional.empty();
        }
        if (live) {
            context.load().changed(size() - before);
        }
    }

    void forgetVolatile(String memberId) {
        deadlines.forget(memberId);
        endpoints.forget(memberId);
        reminders.forget(memberId);
        progress.remove(memberId);
    }

    /** The stored topology on the topics of now. */
    Layout layout() {
        TopicsView topics = context.topics().get();
        if (layout == null || !metadata.hasSeen(topics)) {
            metadata.saw(topics);
            replaced.look(topology.topics(), topics, epoch());
            layout = Layout.of(topology, topics);
        }
        return layout;
    }

    /** The log is replayed. Every member gets a whole session to find this coordinator, and its whole time to give up tasks. */
    public void start(Moment now) {
        live = true;
        context.load().changed(size());
        roster.members.forEach((memberId, member) -> watch(memberId, member, roster.assignment(memberId), now));
    }

    /** This coordinator gives the group up. */
    public void stop() {
        if (live) {
            live = false;
            context.load().changed(-size());
        }
    }

    /** A member's session begins anew. */
    public void heardOf(String memberId, Moment now) {
        if (roster.members.containsKey(memberId)) {
            beginSession(memberId, now);
        }
    }

    private void beginSession(String memberId, Moment now) {
        deadlines.heardOf(memberId, now.steadyMs() + context.settings().get().sessionTimeoutMs());
    }

    /** Begins a member's session anew, and bounds the time in which it gives up tasks. */
    void watch(String memberId, StreamsMember member, TaskAssignment assignment, Moment now) {
        beginSession(memberId, now);
        if (assignment.state() == MemberState.UNREVOKED_PARTITIONS) {
            deadlines.expect(memberId, now.steadyMs() + member.rebalanceTimeoutMs());
        } else {
            deadlines.fulfilled(memberId);
        }
    }

    /** When a member's time may be up at the earliest, steady clock. */
    public long nextDeadlineMs() {
        return deadlines.next();
    }

    /** The group as administrators see it. */
    public StreamsDescription describe() {
        List<StreamsDescription.Member> members = new ArrayList<>();
        roster.members.forEach((member, traits) -> members.add(new StreamsDescription.Member(
                member,
                traits,
                roster.assignment(member),
                roster.target(member),
                progress.getOrDefault(member, ChangelogOffsets.UNKNOWN))));
        return new StreamsDescription(
                Optional.empty(), state(), epoch(), computed.epoch(), layout().topology(), members);
    }

    /** Writes the records that delete a member. */
    void erase(String memberId, Outcome.Builder out) {
        out.write(new StreamsRecord.Assigned(id, memberId, Optional.empty()));
        out.write(new StreamsRecord.Targeted(id, memberId, Optional.empty()));
        out.write(new StreamsRecord.Joined(id, memberId, Optional.empty()));
    }

    /** Adds the records that restore the group, and returns true, if nothing is left of its members. */
    public boolean rest(List<CoordinatorRecord> records) {
        if (exists) {
            records.add(new StreamsRecord.GroupEpoch(id, Optional.of(epoch)));
        }
        if (!computed.equals(NEVER)) {
            records.add(new StreamsRecord.TargetEpoch(id, Optional.of(computed)));
        }
        if (!topology.equals(Topology.NONE)) {
            records.add(new StreamsRecord.TopologySet(id, Optional.of(topology)));
        }
        return roster.isEmpty();
    }

    /** Writes the records that delete the group, which has no members. */
    public void forget(Outcome.Builder out) {
        out.write(new StreamsRecord.TargetEpoch(id, Optional.empty()));
        out.write(new StreamsRecord.TopologySet(id, Optional.empty()));
        out.write(new StreamsRecord.GroupEpoch(id, Optional.empty()));
    }
}
