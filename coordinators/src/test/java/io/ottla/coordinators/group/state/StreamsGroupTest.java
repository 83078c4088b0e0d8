package io.ottla.coordinators.group.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.coordinators.group.state.streams.StreamsAnswer;
import io.ottla.coordinators.group.state.streams.StreamsAnswer.Accepted;
import io.ottla.coordinators.group.state.streams.StreamsMember;
import io.ottla.coordinators.group.state.streams.StreamsStatus;
import io.ottla.coordinators.group.state.streams.StreamsStatus.Kind;
import io.ottla.coordinators.group.state.streams.Task;
import io.ottla.coordinators.group.state.streams.Tasks;
import io.ottla.coordinators.group.state.streams.Topology;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class StreamsGroupTest {
    private static final TopicPartition LINES_0 = new TopicPartition("lines", 0);
    private static final TopicPartition LINES_1 = new TopicPartition("lines", 1);
    private static final Tasks ALL = active("0_0 0_1 1_0 1_1");
    private static final Tasks LOW = active("0_0 1_0");

    private final TestStreamsGroup app = new TestStreamsGroup();

    @Test
    void assignsNothingUntilTheSourcesAndTheInternalTopicsExist() {
        app.topics = TestTopics.EMPTY;
        Accepted first = app.beat("a", 0).accepted();
        assertThat(first.statuses())
                .containsExactly(new StreamsStatus(Kind.MISSING_SOURCE_TOPICS, "Source topics are missing: lines."));
        assertThat(app.group.state()).isEqualTo("NotReady");

        app.topics = app.topics.with("lines", 2);
        assertThat(app.beat("a", 2).accepted().missing())
                .map(topic -> topic.name() + topic.partitions())
                .containsExactly("log2", "words2");

        app.topics = app.topics.with("words", 2).with("log", 3);
        assertThat(kinds(app.beat("a", 3).accepted())).containsExactly(Kind.INCORRECTLY_PARTITIONED_TOPICS);

        app.topics = app.topics.with("log", 2);
        assertThat(app.beat("a", 4).accepted().tasks()).contains(ALL);
        assertThat(app.group.listing()).isEqualTo(new GroupListing("app", "streams", "Stable", "streams"));
    }

    @Test
    void tasksCountForTheHeapBeforeTheyAreWritten() {
        app.topics = TestTopics.EMPTY.with("lines", 5_000).with("words", 5_000).with("log", 5_000);

        app.beat("a", 0).accepted();

        assertThat(app.group.heapBytes()).isBetween(4_000_000L, 4_100_000L);
        assertThat(new TestStreamsGroup().group.growth(app.log)).isBetween(4_000_000L, 4_100_000L);
    }

    @Test
    void aTopologyWithTooManyTasksGetsNoneAndNoInternalTopics() {
        app.topics = TestTopics.EMPTY.with("lines", 50_001);

        Accepted answer = app.beat("a", 0).accepted();

        assertThat(answer.statuses())
                .containsExactly(new StreamsStatus(
                        Kind.INCORRECTLY_PARTITIONED_TOPICS,
                        "The partitions of the topics give the topology 100002 tasks, but a group may have 100000."));
        assertThat(answer.missing()).isEmpty();
    }

    @Test
    void aNewGroupWaitsForMoreMembers() {
        app.delayMs = 3_000;
        assertThat(kinds(app.beat("a", 0).accepted())).containsExactly(Kind.ASSIGNMENT_DELAYED);
        app.beat("b", 0).accepted();
        app.pass(3_000);

        assertThat(app.beat("a", 1).accepted().tasks()).contains(LOW);
    }

    @Test
    void aTaskMovesOnlyAfterItsOwnerHasGivenItUp() {
        app.beat("a", 0).accepted();
        assertThat(app.beat("b", 0).accepted().tasks()).contains(Tasks.NONE);
        assertThat(app.beat("a", 2).owning(ALL).accepted().tasks()).contains(LOW);
        assertThat(app.beat("b", 3).accepted().tasks()).isEmpty();

        assertThat(app.beat("a", 2).owning(LOW).accepted().memberEpoch()).isEqualTo(3);

        assertThat(app.beat("b", 3).accepted().tasks()).contains(active("0_1 1_1"));
    }

    @Test
    void aMemberThatKeepsItsTasksIsRemovedAfterItsRebalanceTimeout() {
        app.beat("a", 0).accepted();
        app.beat("b", 0).accepted();
        for (int waitedMs = 0; waitedMs < TestStreamsGroup.REBALANCE_MS; waitedMs += 5_000) {
            app.beat("a", 2).owning(ALL).accepted();
            app.beat("b", 3).accepted();
            app.pass(5_000);
        }

        assertThat(app.beat("a", 2).refusal()).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(app.beat("b", 3).accepted().tasks()).contains(ALL);
    }

    @Test
    void aStatefulTaskWaitsForItsWarmUpWhichThenBecomesActiveInOneStep() {
        Task moving = new Task("1", 1);
        app.beat("a", 0).accepted();
        Accepted joined = app.beat("b", 0)
                .with(beat -> beat.offsets = Optional.of(Map.of()))
                .accepted();
        assertThat(joined.tasks().orElseThrow().warmup()).containsExactly(moving);
        app.beat("a", 2).owning(ALL).accepted();
        app.beat("a", 2).owning(active("0_0 1_0 1_1")).accepted();
        app.failOver();

        assertThat(report("b", 3, moving, 899).memberEpoch()).isEqualTo(3);
        assertThat(report("b", 3, moving, 900).memberEpoch()).isEqualTo(4);
        assertThat(app.describe().members().get(1).current().assigned().warmup())
                .containsExactly(moving);
        app.beat("a", 3).owning(LOW).accepted();

        assertThat(app.beat("b", 4).accepted().tasks()).contains(active("0_1 1_1"));
    }

    @Test
    void aStaticMemberComesBackToItsTasksWithoutANewEpoch() {
        Consumer<TestStreamsGroup.Beat> one = beat -> {
            beat.instance = Optional.of("one");
            beat.process = "p";
        };
        app.beat("a", 0).with(one).accepted();
        assertThat(app.beat("b", 0).with(one).refusal()).isEqualTo(Errors.UNRELEASED_INSTANCE_ID);
        assertThat(app.beat("a", -2).with(one).send()).isEqualTo(new StreamsAnswer.Left(-2));

        Accepted back = app.beat("b", 0).with(one).accepted();

        assertThat(back.memberEpoch()).isEqualTo(2);
        assertThat(back.tasks()).contains(ALL);
        assertThat(app.beat("a", 2).with(one).refusal()).isEqualTo(Errors.FENCED_INSTANCE_ID);
    }

    @Test
    void membersLearnEachOthersEndpointsOnceAndAgainFromANewCoordinator() {
        StreamsMember.Endpoint at = new StreamsMember.Endpoint("host", 80);
        Accepted joined =
                app.beat("a", 0).with(beat -> beat.endpoint = Optional.of(at)).accepted();
        assertThat(joined.endpoints().orElseThrow())
                .singleElement()
                .satisfies(served -> assertThat(served.active()).hasToString("{lines=[0, 1], words=[0, 1]}"));
        assertThat(app.beat("a", 2)
                        .with(beat -> beat.endpointsEpoch = joined.endpointsEpoch())
                        .accepted()
                        .endpoints())
                .isEmpty();

        app.failOver();

        assertThat(app.beat("a", 2).accepted().endpoints()).isEqualTo(joined.endpoints());
    }

    @Test
    void aShutdownReachesAllMembersAndEndsWithTheLast() {
        app.beat("a", 0).accepted();
        app.beat("b", 0).accepted();
        app.beat("a", -1).with(beat -> beat.shutdown = true).send();
        assertThat(kinds(app.beat("b", 3).accepted())).containsExactly(Kind.SHUTDOWN_APPLICATION);
        app.beat("b", -1).send();

        assertThat(app.beat("c", 0).accepted().statuses()).isEmpty();
    }

    @Test
    void anotherTopologyNeedsAGroupWithoutMembers() {
        Topology smaller = new Topology(0, List.of(part("0", List.of("lines"), List.of(), List.of())));
        app.beat("a", 0).accepted();
        assertThat(joinWith(smaller).refusal()).isEqualTo(Errors.INVALID_REQUEST);
        app.beat("a", -1).send();

        assertThat(joinWith(smaller).accepted().tasks()).contains(active("0_0 0_1"));
    }

    @Test
    void refusesWhatNoGroupCouldRun() {
        var reads = part("0", List.of("lines"), List.of(), List.of());
        var unwritten = part("1", List.of(), List.of(TestStreamsGroup.internal("words")), List.of());
        var outOfRange = part(
                "0",
                List.of("lines"),
                List.of(),
                List.of(new Topology.Copartitioned(List.of(1), List.of(), List.of())));
        for (var parts : List.of(
                List.of(reads, reads),
                List.of(reads, unwritten),
                List.of(outOfRange),
                List.of(part("0", List.of(), List.of(), List.of())))) {
            assertThat(joinWith(new Topology(0, parts)).refusal()).isEqualTo(Errors.STREAMS_INVALID_TOPOLOGY);
        }
        Topology huge = new Topology(0, List.of(part("0", Collections.nCopies(2_000, "lines"), List.of(), List.of())));
        assertThat(joinWith(huge).refusal()).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(app.log).isEmpty();
    }

    @Test
    void refusesWrongEpochsUnknownTasksAndTooManyMembers() {
        app.maxSize = 1;
        assertThat(app.beat("a", 2).refusal()).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
        app.beat("a", 0).accepted();

        assertThat(app.beat("a", 9).refusal()).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
        assertThat(app.beat("a", 2).owning(active("0_2")).refusal()).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(app.beat("b", 0).refusal()).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
    }

    @Test
    void aRepartitionTopicFollowsTheSourceThatItIsJoinedWith() {
        app.topics = TestTopics.EMPTY.with("lines", 2).with("table", 5);
        var both = new Topology.Copartitioned(List.of(0), List.of(), List.of(0));
        Topology join = new Topology(
                0,
                List.of(
                        TestStreamsGroup.TOPOLOGY.subtopologies().get(0),
                        part("1", List.of("table"), List.of(TestStreamsGroup.internal("words")), List.of(both))));

        assertThat(joinWith(join).accepted().missing())
                .map(Topology.InternalTopic::partitions)
                .containsExactly(5);
    }

    @Test
    void anEarlierEpochCommitsOnlyForTasksThatTheMemberHasKept() {
        app.beat("a", 0).accepted();
        app.beat("b", 0).accepted();
        app.beat("a", 2).owning(LOW).accepted();

        assertThat(commit("a", 2, LINES_0, false)).isEqualTo(Errors.NONE);
        assertThat(commit("a", 2, LINES_1, false)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(commit("a", 2, LINES_1, true)).isEqualTo(Errors.ILLEGAL_GENERATION);
        assertThat(commit("a", 4, LINES_0, false)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(commit("", -1, LINES_0, false)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(fetch("a", 2).error()).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        OffsetsAnswer deleted = app.ask(reply -> new GroupCommand.DeleteOffsets("app", List.of(LINES_0), reply));
        assertThat(deleted.refused()).containsEntry(LINES_0, Errors.GROUP_SUBSCRIBED_TO_TOPIC);
    }

    @Test
    void offsetsOfADeletedTopicAreNotCommittedToItsSuccessor() {
        app.beat("a", 0).accepted();
        app.topics = app.topics.without("lines");
        assertThat(app.beat("a", 2).owning(ALL).accepted().tasks()).contains(Tasks.NONE);
        app.topics = app.topics.with("lines", 2);

        assertThat(commit("a", 2, LINES_0, false)).isEqualTo(Errors.NONE);
        assertThat(fetch("a", 2).offsets()).isEmpty();
        assertThat(commit("a", 2, LINES_0, true)).isEqualTo(Errors.ILLEGAL_GENERATION);

        int epoch = app.beat("a", 2).owning(Tasks.NONE).accepted().memberEpoch();
        commit("a", epoch, LINES_0, false);
        assertThat(fetch("a", epoch).offsets()).containsOnlyKeys(LINES_0);
    }

    @Test
    void takesOverTheOffsetsOfAnEmptyGroupAndIsDeletedWithThem() {
        commit("", -1, LINES_0, false);
        app.beat("a", 0).accepted();
        assertThat(fetch("a", 2).offsets()).containsOnlyKeys(LINES_0);
        assertThat(app.<Errors>ask(reply -> new GroupCommand.Delete("app", reply)))
                .isEqualTo(Errors.NON_EMPTY_GROUP);
        app.beat("a", -1).send();

        assertThat(app.<Errors>ask(reply -> new GroupCommand.Delete("app", reply)))
                .isEqualTo(Errors.NONE);

        app.failOver();
        assertThat(app.group.isVacant()).isTrue();
    }

    @Test
    void anEmptyGroupExpiresWithItsOffsets() {
        app.beat("a", 0).accepted();
        commit("a", 2, LINES_0, false);
        app.pass(TestGroup.LIMITS.offsetsRetentionMs());
        app.carryOut(app.group.decide(new GroupCommand.Expire("app", OlderOffsets.EXPIRE), app.now()));
        assertThat(app.group.isVacant())
                .as("just after its member has timed out")
                .isFalse();

        app.pass(TestGroup.LIMITS.offsetsRetentionMs());
        app.carryOut(app.group.decide(new GroupCommand.Expire("app", OlderOffsets.EXPIRE), app.now()));
        assertThat(app.group.isVacant()).isTrue();
    }

    private TestStreamsGroup.Beat joinWith(Topology topology) {
        return app.beat("b", 0).with(beat -> beat.topology = Optional.of(topology));
    }

    private static Topology.Subtopology part(
            String id,
            List<String> sources,
            List<Topology.InternalTopic> repartitioned,
            List<Topology.Copartitioned> joined) {
        return new Topology.Subtopology(id, sources, List.of(), List.of(), List.of(), repartitioned, joined);
    }

    private Accepted report(String member, int epoch, Task task, long offset) {
        return app.beat(member, epoch)
                .with(beat -> beat.offsets = Optional.of(Map.of(task, offset)))
                .with(beat -> beat.ends = Optional.of(Map.of(task, 1_000L)))
                .accepted();
    }

    private Errors commit(String member, int epoch, TopicPartition partition, boolean inTransaction) {
        OffsetsAnswer answer = app.ask(reply -> new GroupCommand.CommitOffsets(
                "app",
                member,
                Optional.empty(),
                epoch,
                Optional.of(new TransactionalProducer(7, (short) 0)).filter(producer -> inTransaction),
                true,
                List.of(new OffsetToCommit(partition, Uuid.ZERO_UUID, 5, -1, "", -1)),
                reply));
        return answer.refused().getOrDefault(partition, answer.error());
    }

    private FetchedOffsets fetch(String member, int epoch) {
        return app.ask(reply -> new GroupCommand.FetchOffsets("app", member, epoch, Optional.empty(), false, reply));
    }

    private static List<Kind> kinds(Accepted answer) {
        return answer.statuses().stream().map(StreamsStatus::kind).toList();
    }

    private static Tasks active(String names) {
        List<Task> tasks = Stream.of(names.split(" ", -1))
                .map(name -> new Task(name.substring(0, 1), Integer.parseInt(name.substring(2))))
                .toList();
        return Tasks.of(tasks, List.of(), List.of());
    }

    @Test
    void aShutdownEndsWhenTheStaticMembersAreAway() {
        app.beat("a", 0).with(beat -> beat.instance = Optional.of("one")).accepted();
        app.beat("b", 0).with(beat -> beat.instance = Optional.of("two")).accepted();
        app.beat("a", -2)
                .with(beat -> {
                    beat.instance = Optional.of("one");
                    beat.shutdown = true;
                })
                .send();
        assertThat(kinds(app.beat("c", 0).accepted())).contains(Kind.SHUTDOWN_APPLICATION);
        app.beat("c", -1).send();
        app.beat("b", -2).with(beat -> beat.instance = Optional.of("two")).send();

        assertThat(kinds(app.beat("d", 0)
                        .with(beat -> beat.instance = Optional.of("one"))
                        .accepted()))
                .doesNotContain(Kind.SHUTDOWN_APPLICATION);
    }
}
