package io.ottla.coordinators.group.state;

import io.ottla.coordinators.group.state.consumer.ConsumerContext;
import io.ottla.coordinators.group.state.consumer.ConsumerGroup;
import io.ottla.coordinators.group.state.consumer.ConsumerProtocol;
import io.ottla.coordinators.group.state.consumer.ConsumerRecord;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.coordinators.group.state.consumer.HeartbeatAnswer;
import io.ottla.coordinators.runtime.state.Answer;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.Entity;
import io.ottla.coordinators.runtime.state.IdleEntity;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import io.ottla.limits.heap.HeapBytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/**
 * One group: its members and its committed offsets. Decides commands, and changes what is durable only by {@link #replay replaying}
 * records; the same records in the same order give the same group to the next coordinator.
 *
 * <p>This is the whole of what the coordinator's runtime knows of a group. It speaks the consumer protocol (KIP-848) or the classic one,
 * and {@link Migration} leads from one to the other; offsets do not care. Other kinds of groups are {@link SeparateMemberships}.
 */
public final class Group implements Entity {
    private static final String DEAD = GroupPhase.DEAD.label();
    private static final String EMPTY = GroupPhase.EMPTY.label();

    /** An {@link IdleGroup} with its listing and an empty table of offsets. */
    private static final int IDLE_BYTES = 256;

    private static final int RECORD_BYTES = 96;

    private final String id;
    private final ConsumerContext context;
    private final ClassicGroup classic;
    private final ConsumerGroup consumers;
    private final ConsumerMembership consumerMembership;
    private final ConsumerProtocol consumerProtocol;
    private final Migration migration;
    private final MixedMembers mixed;
    private final SeparateMemberships separate;
    private final MemberSizes sizes = new MemberSizes();
    private GroupOffsets offsets = new GroupOffsets();

    /** A group that nobody knows yet. */
    public Group(String id, GroupLimits limits, ConsumerContext context, SeparateContexts others) {
        this.id = id;
        this.separate = new SeparateMemberships(id, others);
        this.context = context;
        this.classic = new ClassicGroup(id, limits);
        this.consumers = new ConsumerGroup(id, context.load());
        this.consumerMembership = new ConsumerMembership(consumers);
        this.migration = new Migration(id, classic, context);
        this.consumerProtocol = new ConsumerProtocol(consumers, context, migration);
        this.mixed = new MixedMembers(consumers, consumerProtocol, context, limits, migration);
    }

    private OffsetRequests offsetRequests() {
        return new OffsetRequests(id, classic.limits, offsets, context.topics());
    }

    @Override
    public String id() {
        return id;
    }

    /** Where it stands, as clients call it. */
    public String state() {
        return members().state();
    }

    /** Where it stands as a classic group. */
    public GroupPhase phase() {
        return classic.phase;
    }

    /** How many generations it has had, or the epoch it is in. */
    public int generationId() {
        SeparateMembership other = separate.stored();
        if (other != null) {
            return other.epoch();
        }
        return consumers.exists() ? consumers.epoch() : classic.generationId;
    }

    /** Why it last began to rebalance, in words; empty for a consumer group, which does so one member at a time. */
    public String rebalanceReason() {
        return consumers.exists() ? "" : classic.rebalance.reason();
    }

    /** How many members it has. */
    public int size() {
        SeparateMembership other = separate.stored();
        if (other != null) {
            return other.size();
        }
        return consumers.exists() ? consumers.size() : classic.members.size();
    }

    private GroupMembership members() {
        SeparateMembership other = separate.stored();
        if (other != null) {
            return other;
        }
        return consumers.exists() ? consumerMembership : classic;
    }

    @Override
    public long nextDeadlineMs() {
        SeparateMembership other = separate.stored();
        return other != null ? other.nextDeadlineMs() : Math.min(classic.nextDeadlineMs, consumers.nextDeadlineMs());
    }

    @Override
    public boolean isVacant() {
        return !classic.hasMembers()
                && classic.members.pending.isEmpty()
                && !classic.isStored()
                && !consumers.exists()
                && separate.stored() == null
                && offsets.isEmpty();
    }

    @Override
    public Optional<IdleEntity> idle() {
        List<CoordinatorRecord> records = new ArrayList<>();
        if (offsets.hasPending() || !classic.rest(records) || !consumers.rest(records) || !separate.rest(records)) {
            return Optional.empty();
        }
        if (isVacant()) {
            // Records without a group are the beginning of one that a replay has not finished.
            return records.isEmpty() ? Optional.of(IdleEntity.NOTHING) : Optional.empty();
        }
        long bytes = IDLE_BYTES
                + HeapBytes.of(classic.protocolType())
                + (long) RECORD_BYTES * records.size()
                + sizes.bytes()
                + offsets.heapBytes();
        long occupiedMs = separate.stored() instanceof StreamsMembership streams ? streams.occupiedMs : 0;
        return Optional.of(new IdleGroup(listing(), List.copyOf(records), offsets, occupiedMs, bytes));
    }

    private void restore(IdleGroup idle) {
        offsets = idle.offsets();
        idle.records().forEach(this::replay);
        settlePhase();
        if (separate.stored() instanceof StreamsMembership streams) {
            streams.occupiedMs = idle.occupiedMs();
        }
    }

    @Override
    public long heapBytes() {
        return Entity.super.heapBytes()
                + offsets.heapBytes()
                + sizes.bytes()
                + MemberSizes.MEMBER_BYTES * size()
                + MemberSizes.of(classic);
    }

    @Override
    public long growth(CoordinatorCommand command) {
        if (command instanceof GroupCommand.CommitOffsets commit) {
            return commit.offsets().stream().mapToLong(offsets::growth).sum();
        }
        long more = MemberSizes.growth(classic, command);
        boolean begins = isVacant()
                && (command instanceof GroupCommand.Join
                        || !((GroupCommand) command).memberId().isEmpty());
        return begins ? BASE_BYTES + more : more;
    }

    @Override
    public long growth(List<CoordinatorRecord> records) {
        return sizes.growth(records);
    }

    @Override
    public GroupListing listing() {
        GroupMembership members = members();
        return new GroupListing(id, members.protocolType(), members.state(), members.kind());
    }

    @Override
    public Outcome decide(CoordinatorCommand command, Moment now) {
        if (separate.stored() instanceof StreamsMembership streams) {
            streams.noteMembers(now);
        }
        return ((GroupCommand) command).decideIn(this, now);
    }

    /** Members keep their session, however long the log takes. */
    @Override
    public void heardOf(CoordinatorCommand command, Moment now) {
        String memberId = ((GroupCommand) command).memberId();
        SeparateMembership other = separate.stored();
        if (other != null) {
            other.heardOf(memberId, now);
        } else if (consumers.exists()) {
            int sessionTimeoutMs = context.settings().get().sessionTimeoutMs();
            consumers
                    .member(memberId)
                    .ifPresent(member -> consumers.heardOf(memberId, member.subscription(), sessionTimeoutMs, now));
        } else {
            classic.heardOf(memberId, now);
        }
    }

    @Override
    public Outcome onTime(Moment now) {
        SeparateMembership other = separate.stored();
        if (other != null) {
            return other.onTime(now);
        }
        Outcome outcome = consumers.nextDeadlineMs() <= now.steadyMs() ? consumerProtocol.onTime(now) : Outcome.NOTHING;
        return classic.nextDeadlineMs <= now.steadyMs() ? outcome.and(classic.onTime(now)) : outcome;
    }

    @Override
    public void start(Moment now) {
        classic.start(now);
        separate.start(now);
        consumers.start(now, context.settings().get().sessionTimeoutMs());
    }

    @Override
    public void replay(CoordinatorRecord record) {
        sizes.replay(record);
        if (record instanceof ConsumerRecord consumerRecord) {
            consumers.replay(consumerRecord);
        } else if (!separate.replay(record)) {
            ((GroupRecord) record).replayIn(this);
        }
        settlePhase();
    }

    private void settlePhase() {
        boolean known = classic.isStored() || !offsets.isEmpty();
        if (classic.phase == GroupPhase.DEAD && known) {
            classic.phase = GroupPhase.EMPTY;
        } else if (classic.phase == GroupPhase.EMPTY && !known) {
            classic.phase = GroupPhase.DEAD;
        }
    }

    @Override
    public Outcome onRefused(Outcome outcome, Moment now) {
        consumers.refused();
        separate.refused();
        boolean generation =
                outcome.records().stream().anyMatch(record -> record instanceof GroupRecord.GenerationStored);
        return generation && !consumers.exists() ? classic.onRefused(now) : Outcome.NOTHING;
    }

    @Override
    public List<Answer<?>> abandon(Errors error) {
        consumers.stop();
        separate.stop();
        Outcome.Builder out = new Outcome.Builder();
        classic.members.all().forEach(member -> classic.rebalance.dismiss(member, error, out));
        return out.build().answers();
    }

    Outcome join(GroupCommand.Join join, Moment now) {
        if (separate.stored() instanceof StreamsMembership streams && !streams.hasMembers()) {
            return giveWay(streams::forget, join, now);
        }
        if (separate.stored() != null) {
            return Outcome.answer(join.reply(), JoinResult.failed(Errors.INCONSISTENT_GROUP_PROTOCOL, join.memberId()));
        }
        if (!consumers.exists()) {
            return classic.join(join, now);
        }
        return consumers.size() > 0 ? mixed.join(join, now) : giveWay(consumers::dissolve, join, now);
    }

    /** Dissolves an empty group of another kind, and keeps its offsets. The member's next request makes a classic group. */
    private Outcome giveWay(Consumer<Outcome.Builder> dissolve, GroupCommand.Join join, Moment now) {
        Outcome.Builder out = new Outcome.Builder();
        dissolve.accept(out);
        if (ClassicJoins.asksForId(join)) {
            return out.build().and(classic.join(join, now));
        }
        out.answer(join.reply(), JoinResult.failed(Errors.COORDINATOR_LOAD_IN_PROGRESS, join.memberId()));
        return out.build();
    }

    Outcome sync(GroupCommand.Sync sync, Moment now) {
        return consumers.exists() ? mixed.sync(sync, now) : classic.sync(sync, now);
    }

    Outcome heartbeat(GroupCommand.Heartbeat heartbeat, Moment now) {
        return consumers.exists()
                ? mixed.heartbeat(heartbeat, now)
                : Outcome.answer(heartbeat.reply(), classic.heartbeat(heartbeat, now));
    }

    Outcome leave(GroupCommand.Leave leave, Moment now) {
        return consumers.exists() ? mixed.leave(leave, now) : classic.leave(leave, now);
    }

    Outcome describe(GroupCommand.Describe describe) {
        return Outcome.answer(
                describe.reply(), members() == classic ? classic.describe() : GroupDescription.notClassic(id));
    }

    Outcome consumerHeartbeat(ConsumerGroupCommand.Heartbeat heartbeat, Moment now) {
        if (consumers.exists()) {
            return consumerProtocol.heartbeat(heartbeat.ask(), heartbeat.reply(), now);
        }
        boolean joins = heartbeat.ask().memberEpoch() == 0 && separate.stored() == null;
        if (joins && !classic.hasMembers()) {
            return takeOver(consumerProtocol.heartbeat(heartbeat.ask(), heartbeat.reply(), now));
        }
        Optional<List<CoordinatorRecord>> upgrade = joins ? migration.upgrade() : Optional.empty();
        return upgrade.map(records -> upgrade(records, heartbeat, now))
                .orElseGet(() -> Outcome.answer(
                        heartbeat.reply(),
                        HeartbeatAnswer.refused(consumerProtocol
                                .fault(heartbeat.ask())
                                .orElseGet(() ->
                                        joins ? migration.refusal().orElseGet(this::notConsumers) : notConsumers()))));
    }

    /** A consumer or streams group in the place of a classic one without members. */
    Outcome takeOver(Outcome joined) {
        if (!joined.writes() || !classic.isStored()) {
            return joined;
        }
        Outcome.Builder out = new Outcome.Builder();
        classic.forget(out);
        return out.build().and(joined);
    }

    /** The member is let into the consumer group that the classic one is about to become; nothing happens unless it is. */
    private Outcome upgrade(List<CoordinatorRecord> records, ConsumerGroupCommand.Heartbeat heartbeat, Moment now) {
        ConsumerGroup future = new ConsumerGroup(id, context.load());
        for (CoordinatorRecord record : records) {
            if (record instanceof ConsumerRecord consumerRecord) {
                future.replay(consumerRecord);
            }
        }
        future.expectAll(now, context.settings().get().sessionTimeoutMs());
        Outcome joined =
                new ConsumerProtocol(future, context, migration).heartbeat(heartbeat.ask(), heartbeat.reply(), now);
        if (!joined.writes()) {
            return joined;
        }
        consumers.takeDeadlines(future);
        Outcome.Builder out = new Outcome.Builder();
        records.forEach(out::write);
        classic.members.all().forEach(member -> classic.rebalance.dismiss(member, Errors.REBALANCE_IN_PROGRESS, out));
        return out.build().and(joined);
    }

    Outcome describeConsumers(ConsumerGroupCommand.Describe describe) {
        if (consumers.exists()) {
            return Outcome.answer(describe.reply(), consumerMembership.describe(consumerProtocol.assignor()));
        }
        return Outcome.answer(describe.reply(), ConsumerGroupDescription.failed(notConsumers()));
    }

    private GroupError notConsumers() {
        return notOfKind(GroupListing.CONSUMER);
    }

    /** The error for a request that needs a group of this kind. */
    GroupError notOfKind(String kind) {
        String what = state().equals(DEAD) ? " not found." : " is not a " + kind + " group.";
        return GroupError.of(Errors.GROUP_ID_NOT_FOUND, "Group " + id + what);
    }

    /** The group as a share group; empty if it is none. With {@code creates}, a group that does not exist may become one. */
    Optional<ShareMembership> asShareGroup(boolean creates) {
        boolean fits = separate.stored() instanceof ShareMembership || (creates && isVacant());
        return fits ? Optional.of(separate.shares()) : Optional.empty();
    }

    /** The group as a streams group; empty if it is none. With {@code creates}, a classic group without members may become one. */
    Optional<StreamsMembership> asStreamsGroup(boolean creates) {
        boolean fits = separate.stored() instanceof StreamsMembership
                || (creates && members() == classic && !classic.hasMembers());
        return fits ? Optional.of(separate.streams()) : Optional.empty();
    }

    Outcome commit(GroupCommand.CommitOffsets commit, Moment now) {
        return offsetRequests().commit(commit, members(), now);
    }

    Outcome fetch(GroupCommand.FetchOffsets fetch) {
        return offsetRequests().fetch(fetch, members());
    }

    Outcome fetchInUse(GroupCommand.FetchOffsetsInUse fetch, Moment now) {
        return offsetRequests().fetchInUse(fetch, members(), now);
    }

    Outcome deleteOffsets(GroupCommand.DeleteOffsets delete) {
        return offsetRequests().delete(delete, members());
    }

    Outcome delete(GroupCommand.Delete delete, Moment now) {
        if (separate.stored() instanceof ShareMembership shares) {
            return shares.jobs.deleteGroup(delete.reply(), now);
        }
        String state = state();
        if (state.equals(EMPTY)) {
            return offsetRequests().deleteGroup(delete, members());
        }
        return Outcome.answer(delete.reply(), state.equals(DEAD) ? Errors.GROUP_ID_NOT_FOUND : Errors.NON_EMPTY_GROUP);
    }

    Outcome expire(OlderOffsets older, Moment now) {
        if (separate.stored() instanceof ShareMembership shares) {
            return shares.jobs.forgetDeletedTopics();
        }
        return offsetRequests().expire(members(), state().equals(EMPTY), older, now);
    }

    Outcome forgetTopics(GroupCommand.ForgetTopics forget) {
        return offsetRequests().forgetTopics(forget.topics());
    }

    void replayOffset(TopicPartition partition, CommittedOffset offset) {
        offsets.put(partition, offset);
    }

    void replayPending(long producerId, TopicPartition partition, CommittedOffset offset) {
        offsets.putPending(producerId, partition, offset);
    }

    void replayTransactionEnded(long producerId, boolean committed) {
        offsets.end(producerId, committed);
    }

    void replayNoOffset(TopicPartition partition) {
        offsets.remove(partition);
    }

    void replayGeneration(StoredGroup generation) {
        classic.replay(generation);
    }

    void replayForgotten() {
        classic.forget();
    }

    /**
     * A group without members.
     *
     * @param records they give a new group all of its state but the offsets
     * @param occupiedMs when a streams group last had a member, wall clock; no record says that
     */
    private record IdleGroup(
            GroupListing shown, List<CoordinatorRecord> records, GroupOffsets offsets, long occupiedMs, long heapBytes)
            implements IdleEntity {
        @Override
        public GroupListing listing(String id) {
            return shown;
        }

        @Override
        public void restore(Entity fresh) {
            ((Group) fresh).restore(this);
        }
    }
}
