package io.ottla.coordinators.group.state;

import io.ottla.coordinators.group.state.streams.StreamsContext;
import io.ottla.coordinators.group.state.streams.StreamsGroup;
import io.ottla.coordinators.group.state.streams.StreamsProtocol;
import io.ottla.coordinators.group.state.streams.Task;
import io.ottla.coordinators.group.state.streams.TaskAssignment;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.protocol.Errors;

/** A streams group (KIP-1071) within its {@link Group}, and as its offsets see it. */
final class StreamsMembership implements SeparateMembership {
    /** When this coordinator last saw a member. No record has that time. */
    long occupiedMs;

    final StreamsGroup group;
    final StreamsProtocol protocol;

    StreamsMembership(String id, StreamsContext context) {
        this.group = new StreamsGroup(id, context);
        this.protocol = new StreamsProtocol(group);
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
    }

    @Override
    public void stop() {
        group.stop();
    }

    @Override
    public void refused() {
        protocol.refused();
    }

    @Override
    public void heardOf(String memberId, Moment now) {
        group.heardOf(memberId, now);
    }

    @Override
    public long nextDeadlineMs() {
        return group.nextDeadlineMs();
    }

    @Override
    public Outcome onTime(Moment now) {
        noteMembers(now);
        return protocol.onTime(now);
    }

    @Override
    public String kind() {
        return GroupListing.STREAMS;
    }

    @Override
    public String protocolType() {
        return GroupListing.STREAMS;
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
        boolean stranger = commit.memberId().isEmpty() && commit.instanceId().isEmpty();
        if (commit.generationId() < 0
                && (!hasMembers() || (stranger && commit.producer().isPresent()))) {
            return Errors.NONE;
        }
        Optional<TaskAssignment> member = group.assignment(commit.memberId());
        if (member.isEmpty()) {
            return Errors.UNKNOWN_MEMBER_ID;
        }
        if (!commit.knowsEpochs()) {
            return Errors.UNSUPPORTED_VERSION;
        }
        return commit.generationId() >= 0
                        && commit.generationId() <= member.get().memberEpoch()
                ? Errors.NONE
                : stale(commit);
    }

    @Override
    public Errors checkOffset(GroupCommand.CommitOffsets commit, OffsetToCommit offset) {
        Optional<TaskAssignment> member = group.assignment(commit.memberId());
        if (commit.producer().isPresent() && isObsolete(commit, offset)) {
            // A transaction must not commit its results without all its offsets.
            return stale(commit);
        }
        if (member.isEmpty() || commit.generationId() == member.get().memberEpoch()) {
            return Errors.NONE;
        }
        // An earlier epoch will do for a task that the member has run since then.
        boolean ran = group.readersOf(offset.partition().topic())
                .map(subtopology -> new Task(subtopology, offset.partition().partition()))
                .anyMatch(task -> member.get().since().getOrDefault(task, Integer.MAX_VALUE) <= commit.generationId());
        return ran ? Errors.NONE : stale(commit);
    }

    @Override
    public boolean isObsolete(GroupCommand.CommitOffsets commit, OffsetToCommit offset) {
        return group.assignment(commit.memberId()).isPresent()
                && group.wasReplacedSince(offset.partition().topic(), commit.generationId());
    }

    private static Errors stale(GroupCommand.CommitOffsets commit) {
        return commit.producer().isPresent() ? Errors.ILLEGAL_GENERATION : Errors.STALE_MEMBER_EPOCH;
    }

    @Override
    public Errors checkFetch(GroupCommand.FetchOffsets fetch) {
        if (fetch.memberId().isEmpty() && fetch.memberEpoch() < 0) {
            return Errors.NONE;
        }
        return group.assignment(fetch.memberId())
                .map(member -> member.memberEpoch() == fetch.memberEpoch() ? Errors.NONE : Errors.STALE_MEMBER_EPOCH)
                .orElse(Errors.UNKNOWN_MEMBER_ID);
    }

    @Override
    public Errors checkDeleteOffsets() {
        return Errors.NONE;
    }

    @Override
    public boolean isSubscribedTo(String topic) {
        return hasMembers() && group.readersOf(topic).findAny().isPresent();
    }

    /** Call before each decision, so that the time at which the last member leaves is known. */
    void noteMembers(Moment now) {
        occupiedMs = hasMembers() ? now.wallMs() : occupiedMs;
    }

    @Override
    public OptionalLong unusedSince(CommittedOffset offset) {
        return OptionalLong.of(Math.max(offset.commitTimestampMs(), hasMembers() ? 0 : occupiedMs));
    }

    @Override
    public void forget(Outcome.Builder out) {
        group.forget(out);
    }

    @Override
    public boolean rest(List<CoordinatorRecord> records) {
        return group.rest(records);
    }
}
