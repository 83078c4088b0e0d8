package io.ottla.coordinators.group.state.share;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.coordinators.group.state.TestGroups;
import io.ottla.coordinators.group.state.TestTopics;
import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.consumer.HeartbeatAnswer;
import io.ottla.coordinators.runtime.state.Answer;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.coordinators.share.state.StateRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A share group's members, and its jobs at the share coordinators. Records are committed at once. */
class ShareGroupTest {
    private static final int SESSION_MS = 45_000;
    private static final Uuid JOBS = TestTopics.id("jobs");

    private final List<ShareRecord> log = new ArrayList<>();
    private final Deque<StateJob> started = new ArrayDeque<>();
    private final List<Errors> replies = new ArrayList<>();
    private TestTopics topics = TestTopics.EMPTY.with("jobs", 2);
    private long nowMs = 1;
    private ShareGroup group;
    private StateJobs jobs;

    @BeforeEach
    void takeOver() {
        ShareSettings settings = new ShareSettings(3, 1_000, SESSION_MS, OptionalInt.empty(), 1_000);
        group = new ShareGroup(
                "workers", new ShareContext(() -> settings, () -> topics, TestGroups.NO_LOAD, started::add));
        jobs = new StateJobs(group);
        log.forEach(group::replay);
        group.start(now());
        jobs.start(now());
        started.clear();
    }

    @Test
    void assignsAPartitionOnlyWhenItHasAState() {
        assertThat(join("a").assignment()).contains(PartitionSet.EMPTY);
        assertThat(finishJob(Errors.NONE).requests()).containsExactly(initialize(0, 2, -1), initialize(1, 2, -1));

        HeartbeatAnswer answer = beat("a", 2);

        assertThat(answer.memberEpoch()).isEqualTo(3);
        assertThat(answer.assignment()).contains(PartitionSet.of(Map.of(JOBS, List.of(0, 1))));
        assertThat(beat("a", 3).assignment()).isEmpty();
        assertThat(beat("a", 2).assignment()).as("after a lost answer").isEqualTo(answer.assignment());
    }

    @Test
    void initializesNewPartitionsAndForgetsDeletedTopics() {
        settle("a");
        topics = topics.with("jobs", 3);
        beat("a", 3);
        assertThat(finishJob(Errors.NONE).requests()).containsExactly(initialize(2, 0, 0));
        assertThat(beat("a", 3).assignment()).as("within the interval").isEmpty();
        nowMs += 1_000;
        assertThat(beat("a", 3).assignment().orElseThrow().size()).isEqualTo(3);

        topics = topics.without("jobs");

        assertThat(beat("a", 4).assignment()).contains(PartitionSet.EMPTY);
        assertThat(group.states.names()).isEmpty();
    }

    @Test
    void partitionsThatWereAddedToAnIdleQueueBeginAtTheirFirstRecord() {
        settle("a");
        beat("a", ShareHeartbeat.LEAVE);
        topics = topics.with("jobs", 4);
        reset(3);
        join("b");

        takeOver();

        assertThat(finishJob(Errors.NONE).requests()).containsExactly(initialize(2, 0, 0));
    }

    @Test
    void theResetPolicyDecidesForOldPartitionsThatAFirstResetHasLeftOut() {
        reset(0);
        topics = topics.with("jobs", 3);
        join("a");

        assertThat(finishJob(Errors.NONE).requests()).containsExactly(initialize(1, 3, -1), initialize(2, 0, 0));
        assertThat(group.states.newFrom()).isEmpty();
    }

    @Test
    void aTopicThatIsMadeAnewBeginsAtItsFirstRecord() {
        settle("a");
        beat("a", ShareHeartbeat.LEAVE);
        topics = topics.without("jobs");
        commit(jobs.forgetDeletedTopics());
        takeOver();
        topics = topics.with("jobs", 2);
        assertThat(group.describe().added().partitions(JOBS)).containsExactly(0, 1);

        join("b");

        assertThat(finishJob(Errors.NONE).requests()).containsExactly(initialize(0, 0, 0), initialize(1, 0, 0));
        assertThat(group.describe().added().isEmpty()).isTrue();
        assertThat(group.states.newFrom()).isEmpty();
    }

    @Test
    void deletingItsOffsetsLeavesATopicThatWasMadeAnewToTheResetPolicy() {
        settle("a");
        beat("a", ShareHeartbeat.LEAVE);
        topics = topics.without("jobs");
        commit(jobs.forgetDeletedTopics());
        topics = topics.with("jobs", 1);
        commit(jobs.deleteTopics(Set.of(JOBS), replies::add, now()));
        finishJob(Errors.NONE);

        join("b");

        assertThat(finishJob(Errors.NONE).requests()).containsExactly(initialize(0, 5, -1));
    }

    @Test
    void remembersABoundedNumberOfDeletedTopicsAndAlwaysTheLatest() {
        for (int i = StatePartitions.MAX_REMEMBERED + 10; i >= 0; i--) {
            topics = TestTopics.EMPTY.with("t" + i, 1);
            commit(jobs.reset(
                    Map.of(new SharePartitionId("workers", TestTopics.id("t" + i), 0), 0L), replies::add, now()));
            finishJob(Errors.NONE);
        }

        assertThat(group.states.newFrom())
                .hasSize(StatePartitions.MAX_REMEMBERED)
                .containsKey("t1");
    }

    @Test
    void aFailedJobIsRepeatedAndTheNextCoordinatorFinishesIt() {
        join("a");
        finishJob(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(jobs.nextDeadlineMs()).isEqualTo(nowMs + 1_000);

        takeOver();
        finishJob(Errors.NONE);

        assertThat(group.describe().initialized().size()).isEqualTo(2);
        assertThat(jobs.nextDeadlineMs()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void refusesStrangersWrongEpochsAndMembersBeyondTheLimit() {
        List.of("a", "b", "c").forEach(this::join);

        assertThat(Stream.of(join("d"), beat("d", 2), beat("a", 9), join("a")).map(HeartbeatAnswer::error))
                .containsExactly(
                        Errors.GROUP_MAX_SIZE_REACHED,
                        Errors.UNKNOWN_MEMBER_ID,
                        Errors.FENCED_MEMBER_EPOCH,
                        Errors.NONE);
    }

    @Test
    void aSilentMembersPartitionsGoToTheOthers() {
        settle("a");
        nowMs += SESSION_MS - 1;
        int epoch = join("b").memberEpoch();
        nowMs += 1;
        commit(new ShareProtocol(group).onTime(now()));
        nowMs += 1_000;

        assertThat(beat("b", epoch).assignment().orElseThrow().size()).isEqualTo(2);
        assertThat(group.describe().members())
                .extracting(ShareGroupDescription.Member::id)
                .containsExactly("b");
    }

    @Test
    void resetsOnlyAnEmptyGroupAndInAHigherEpoch() {
        settle("a");
        Map<SharePartitionId, Long> offsets = Map.of(new SharePartitionId("workers", JOBS, 1), 40L);
        commit(jobs.reset(offsets, replies::add, now()));
        beat("a", ShareHeartbeat.LEAVE);
        commit(jobs.reset(offsets, replies::add, now()));
        commit(jobs.deleteGroup(replies::add, now()));
        assertThat(jobs.isChanging(now())).isTrue();

        assertThat(finishJob(Errors.NONE).requests()).containsExactly(initialize(1, 5, 40));
        assertThat(replies).containsExactly(Errors.NON_EMPTY_GROUP, Errors.COORDINATOR_LOAD_IN_PROGRESS, Errors.NONE);
    }

    @Test
    void aGroupIsDeletedAfterItsStates() {
        settle("a");
        beat("a", ShareHeartbeat.LEAVE);
        commit(jobs.deleteGroup(replies::add, now()));
        assertThat(group.exists()).isTrue();

        assertThat(finishJob(Errors.NONE).requests()).hasSize(2).allMatch(StateRequest.Delete.class::isInstance);
        assertThat(replies).containsExactly(Errors.NONE);
        takeOver();
        assertThat(group.exists()).isFalse();
    }

    @Test
    void aTopicIsNotInitializedAgainBeforeItsDeletionHasEnded() {
        settle("a");
        beat("a", ShareHeartbeat.LEAVE);
        commit(jobs.deleteTopics(Set.of(JOBS), replies::add, now()));
        takeOver();
        int epoch = join("b").memberEpoch();

        assertThat(finishJob(Errors.NONE).kind()).isEqualTo(StateJob.Kind.DELETE);
        beat("b", epoch);
        assertThat(finishJob(Errors.NONE).kind()).isEqualTo(StateJob.Kind.INITIALIZE);
    }

    private static StateRequest initialize(int partition, int epoch, long offset) {
        return new StateRequest.Initialize(new SharePartitionId("workers", JOBS, partition), epoch, offset);
    }

    private void reset(int partition) {
        commit(jobs.reset(Map.of(new SharePartitionId("workers", JOBS, partition), 7L), replies::add, now()));
        finishJob(Errors.NONE);
    }

    private void settle(String member) {
        int epoch = join(member).memberEpoch();
        finishJob(Errors.NONE);
        beat(member, epoch);
    }

    private StateJob finishJob(Errors result) {
        if (jobs.nextDeadlineMs() <= nowMs) {
            commit(jobs.onTime(now()));
        }
        StateJob job = started.remove();
        commit(jobs.ended(job, result, now()));
        return job;
    }

    private HeartbeatAnswer join(String member) {
        return send(member, ShareHeartbeat.JOIN, Optional.of(new TreeSet<>(Set.of("jobs"))));
    }

    private HeartbeatAnswer beat(String member, int epoch) {
        return send(member, epoch, Optional.empty());
    }

    private HeartbeatAnswer send(String member, int epoch, Optional<SortedSet<String>> names) {
        List<HeartbeatAnswer> answers = new ArrayList<>();
        commit(new ShareProtocol(group)
                .heartbeat(
                        new ShareHeartbeat(member, epoch, Optional.empty(), names, "client", "/host"),
                        answers::add,
                        now()));
        return answers.get(0);
    }

    private void commit(Outcome outcome) {
        for (CoordinatorRecord record : outcome.records()) {
            log.add((ShareRecord) record);
            group.replay((ShareRecord) record);
        }
        outcome.answers().forEach(Answer::give);
    }

    private Moment now() {
        return new Moment(1_700_000_000_000L + nowMs, nowMs);
    }
}
