package io.ottla.coordinators.group.state;

import static io.ottla.coordinators.group.state.TestGroup.partitions;
import static io.ottla.coordinators.group.state.TestHeartbeats.ask;
import static io.ottla.coordinators.group.state.TestHeartbeats.beating;
import static io.ottla.coordinators.group.state.TestHeartbeats.joining;
import static io.ottla.coordinators.group.state.TestHeartbeats.joiningAs;
import static io.ottla.coordinators.group.state.TestHeartbeats.leavingAs;
import static io.ottla.coordinators.group.state.TestHeartbeats.names;
import static io.ottla.coordinators.group.state.TestHeartbeats.wishing;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.coordinators.group.state.assignor.Assignors;
import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.consumer.ConsumerSettings;
import io.ottla.coordinators.group.state.consumer.HeartbeatAnswer;
import io.ottla.coordinators.group.state.consumer.HeartbeatAsk;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class ConsumerGroupTest {
    private static final PartitionSet ALL = partitions("orders", 0, 1, 2, 3);

    private final TestGroup group = new TestGroup();

    @Test
    void theFirstMemberGetsEverythingAtOnce() {
        HeartbeatAnswer answer = group.beat(joining("a"));

        assertThat(answer.error()).isEqualTo(Errors.NONE);
        assertThat(answer.memberEpoch()).isEqualTo(2);
        assertThat(answer.assignment()).contains(ALL);
        assertThat(answer.intervalMs()).isEqualTo(500);
        assertThat(group.describeConsumers().state()).isEqualTo("Stable");
    }

    @Test
    void aPartitionMovesOnlyAfterItsOwnerHasGivenItUp() {
        group.beat(joining("a"));

        HeartbeatAnswer waiting = group.beat(joining("b"));
        assertThat(waiting.assignment()).contains(PartitionSet.EMPTY);
        assertThat(waiting.intervalMs()).as("asks sooner while it waits").isEqualTo(100);

        HeartbeatAnswer giving = group.beat(beating("a", 2, Optional.of(ALL)));
        assertThat(giving.memberEpoch()).as("stays in its epoch until it has").isEqualTo(2);
        PartitionSet kept = giving.assignment().orElseThrow();
        assertThat(kept.size()).isEqualTo(2);
        assertThat(group.beat(beating("b", 3, Optional.empty())).assignment()).isEmpty();

        assertThat(group.beat(beating("a", 2, Optional.of(kept))).memberEpoch()).isEqualTo(3);
        HeartbeatAnswer given = group.beat(beating("b", 3, Optional.empty()));
        assertThat(given.assignment().orElseThrow().size()).isEqualTo(2);
        assertThat(given.assignment().orElseThrow().containsAll(kept)).isFalse();
        assertThat(group.describeConsumers().state()).isEqualTo("Stable");
    }

    @Test
    void fencesWhoComesWithAnotherEpochUnlessItMissedTheLastAnswer() {
        group.beat(joining("a"));

        assertThat(error(beating("a", 5, Optional.of(ALL)))).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
        assertThat(error(beating("stranger", 2, Optional.empty()))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);

        group.topics = group.topics.with("orders", 5);
        assertThat(group.beat(beating("a", 2, Optional.of(ALL))).memberEpoch()).isEqualTo(3);
        assertThat(group.beat(beating("a", 2, Optional.of(ALL))).memberEpoch()).isEqualTo(3);
        assertThat(error(beating("a", 2, Optional.of(partitions("orders", 9))))).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
        assertThat(error(beating("a", 2, Optional.empty()))).isEqualTo(Errors.FENCED_MEMBER_EPOCH);
    }

    @Test
    void refusesHeartbeatsThatMakeNoSense() {
        assertThat(error(joining(""))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error(ask("a", 0, -1, Optional.of(names("orders")), Optional.of(PartitionSet.EMPTY))))
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error(ask("a", 0, 1, Optional.of(names("orders")), Optional.of(ALL))))
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error(ask("a", 0, 1, Optional.empty(), Optional.of(PartitionSet.EMPTY))))
                .isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error(ask("a", -3, 1, Optional.empty(), Optional.empty()))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error(ask("a", -2, 1, Optional.empty(), Optional.empty()))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(error(joining("x".repeat(600_000)))).isEqualTo(Errors.INVALID_REQUEST);
        assertThat(group.log).isEmpty();
    }

    @Test
    void takesInAMemberWhosePatternIsStillEmpty() {
        HeartbeatAnswer answer = group.beat(ask(
                "a",
                0,
                60_000,
                Optional.empty(),
                Optional.of(PartitionSet.EMPTY),
                Optional.empty(),
                Optional.of(""),
                Optional.empty()));

        assertThat(answer.error()).isEqualTo(Errors.NONE);
        assertThat(answer.assignment()).contains(PartitionSet.EMPTY);
    }

    @Test
    void describesAMemberWithWhatItIsStillGivingUp() {
        group.beat(joining("a"));
        group.beat(joining("b"));
        group.beat(beating("a", 2, Optional.of(ALL)));

        assertThat(group.describeConsumers().members())
                .extracting(described -> described.member().current().held())
                .containsExactly(ALL, PartitionSet.EMPTY);
    }

    @Test
    void refusesAnAssignorAndAPatternThatItDoesNotKnow() {
        assertThat(error(wishing("a", Optional.empty(), Optional.of("magic")))).isEqualTo(Errors.UNSUPPORTED_ASSIGNOR);
        assertThat(error(wishing("a", Optional.of("(["), Optional.empty())))
                .isEqualTo(Errors.INVALID_REGULAR_EXPRESSION);
    }

    @Test
    void aPatternFollowsTheTopicsThatComeAndGo() {
        assertThat(group.beat(wishing("a", Optional.of("ord.*"), Optional.empty()))
                        .assignment())
                .contains(ALL);

        group.topics = group.topics.with("ordinary", 1).with("payments", 3);
        HeartbeatAnswer more = group.beat(beating("a", 2, Optional.of(ALL)));
        assertThat(more.memberEpoch()).isEqualTo(3);
        assertThat(more.assignment().orElseThrow().size()).isEqualTo(5);

        group.topics = group.topics.without("orders");
        HeartbeatAnswer fewer = group.beat(beating("a", 3, more.assignment()));
        assertThat(fewer.assignment()).contains(partitions("ordinary", 0));
    }

    @Test
    void aPatternThatMatchesNothingLeavesANewGroupInEpoch1() {
        HeartbeatAnswer joined = group.beat(wishing("a", Optional.of("pay.*"), Optional.empty()));
        assertThat(joined.memberEpoch()).isEqualTo(1);

        group.failOver();
        assertThat(group.describeConsumers().state()).isEqualTo("Stable");
        group.topics = group.topics.with("payments", 1);
        HeartbeatAnswer given = group.beat(beating("a", 1, joined.assignment()));

        assertThat(given.memberEpoch()).isEqualTo(2);
        assertThat(given.assignment()).contains(partitions("payments", 0));
    }

    @Test
    void aSecondMemberWithTheSamePatternGetsItsShare() {
        group.beat(wishing("a", Optional.of("ord.*"), Optional.empty()));

        assertThat(group.beat(wishing("b", Optional.of("ord.*"), Optional.empty()))
                        .memberEpoch())
                .isEqualTo(3);
        assertThat(group.describeConsumers().members())
                .extracting(member -> member.target().size())
                .containsExactly(2, 2);
    }

    @Test
    void aMemberGetsBackAtOnceWhatItGaveUpForOneThatLeft() {
        group.beat(joining("a"));
        group.beat(joining("b"));
        Optional<PartitionSet> kept =
                group.beat(beating("a", 2, Optional.of(ALL))).assignment();
        group.beat(beating("b", -1, Optional.empty()));

        assertThat(group.beat(beating("a", 2, kept)).assignment()).contains(ALL);
    }

    @Test
    void theTargetsOfAGroupWithoutMembersAreThoseOfItsEpoch() {
        group.beat(joining("a"));
        group.beat(beating("a", -1, Optional.empty()));

        assertThat(group.describeConsumers().epoch()).isEqualTo(3);
        assertThat(group.describeConsumers().targetEpoch()).isEqualTo(3);
    }

    @Test
    void aMemberKeepsItsLowestPartitions() {
        group.beat(joining("a"));
        group.beat(joining("b"));

        assertThat(group.beat(beating("a", 2, Optional.of(ALL))).assignment()).contains(partitions("orders", 0, 1));
    }

    @Test
    void noticesNewPartitionsAtTheNextHeartbeat() {
        group.beat(joining("a"));
        group.topics = group.topics.with("other", 9);
        assertThat(group.beat(beating("a", 2, Optional.of(ALL))).memberEpoch())
                .as("topics of others do not matter")
                .isEqualTo(2);

        group.topics = group.topics.with("orders", 6);

        HeartbeatAnswer answer = group.beat(beating("a", 2, Optional.of(ALL)));
        assertThat(answer.memberEpoch()).isEqualTo(3);
        assertThat(answer.assignment()).contains(partitions("orders", 0, 1, 2, 3, 4, 5));
    }

    @Test
    void theMajorityChoosesTheAssignor() {
        group.beat(wishing("a", Optional.of("orders"), Optional.of("range")));

        assertThat(group.describeConsumers().assignor()).isEqualTo("range");
    }

    @Test
    void removesWhoIsSilentForASession() {
        group.beat(joining("a"));
        group.beat(joining("b"));
        group.pass(44_000);
        group.beat(beating("b", 3, Optional.empty()));

        group.pass(2_000);

        HeartbeatAnswer answer = group.beat(beating("b", 3, Optional.empty()));
        assertThat(answer.assignment()).contains(ALL);
        assertThat(group.describeConsumers().members()).hasSize(1);
    }

    @Test
    void forgetsAllOfThoseWhoCameOnceAndNeverAgain() {
        for (int i = 0; i < 300; i++) {
            group.beat(joining("member-" + i));
        }

        group.pass(46_000);

        assertThat(group.describeConsumers().state()).isEqualTo("Empty");
        group.pass(60_000);
        assertThat(group.group.nextDeadlineMs()).as("nothing to wait for").isEqualTo(Long.MAX_VALUE);
        assertThat(group.delete()).isEqualTo(Errors.NONE);
        assertThat(group.replayed().isVacant()).isTrue();
    }

    @Test
    void removesWhoDoesNotGiveUpInTimeWhatItHasTo() {
        group.beat(joining("a"));
        group.beat(joining("b"));
        for (int waited = 0; waited <= 60_000; waited += 10_000) {
            group.beat(beating("a", 2, Optional.of(ALL)));
            group.beat(beating("b", 3, Optional.empty()));
            group.pass(10_000);
        }

        assertThat(error(beating("a", 2, Optional.of(ALL)))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        group.beat(beating("b", 4, Optional.empty()));
        assertThat(group.describeConsumers().members())
                .singleElement()
                .satisfies(described -> assertThat(
                                described.member().current().assigned().partitions())
                        .isEqualTo(ALL));
    }

    @Test
    void aStaticMemberFindsItsPartitionsWhenItComesBack() {
        group.beat(joiningAs("a", "one"));
        assertThat(error(joiningAs("thief", "one"))).isEqualTo(Errors.UNRELEASED_INSTANCE_ID);
        assertThat(group.beat(leavingAs("a", "one", -2)).memberEpoch()).isEqualTo(-2);

        HeartbeatAnswer back = group.beat(joiningAs("a2", "one"));

        assertThat(back.assignment()).contains(ALL);
        assertThat(back.memberEpoch()).as("nobody else notices").isEqualTo(2);
        assertThat(error(leavingAs("a", "one", -1))).isEqualTo(Errors.FENCED_INSTANCE_ID);
        assertThat(group.describeConsumers().members())
                .singleElement()
                .satisfies(described -> assertThat(described.member().id()).isEqualTo("a2"));
    }

    @Test
    void aStaticMemberThatDoesNotComeBackIsRemovedAfterItsSession() {
        group.beat(joiningAs("a", "one"));
        group.pass(40_000);
        group.beat(leavingAs("a", "one", -2));
        group.pass(40_000);
        assertThat(group.describeConsumers().members()).hasSize(1);

        group.pass(46_000);

        assertThat(group.describeConsumers().state()).isEqualTo("Empty");
    }

    @Test
    void takesInNoMoreMembersThanItMay() {
        group.settings = settings(1, OptionalInt.empty());
        group.beat(joining("a"));

        assertThat(error(joining("b"))).isEqualTo(Errors.GROUP_MAX_SIZE_REACHED);
        assertThat(error(joining("a"))).isEqualTo(Errors.NONE);
    }

    @Test
    void waitsBetweenTwoComputationsOfTargetsIfItIsTold() {
        group.settings = settings(10, OptionalInt.of(1_000));
        group.beat(joining("a"));

        assertThat(group.beat(joining("b")).memberEpoch()).isEqualTo(2);
        assertThat(group.describeConsumers().state()).isEqualTo("Assigning");

        group.pass(1_000);
        assertThat(group.beat(beating("b", 2, Optional.empty())).memberEpoch()).isEqualTo(3);
    }

    @Test
    void anEmptyGroupRemembersItsEpochAndGoesWhenItIsDeleted() {
        group.beat(joining("a"));
        assertThat(group.delete()).isEqualTo(Errors.NON_EMPTY_GROUP);
        group.beat(ask("a", -1, -1, Optional.empty(), Optional.empty()));
        assertThat(group.describeConsumers().state()).isEqualTo("Empty");
        assertThat(group.describeConsumers().epoch()).isEqualTo(3);

        assertThat(group.delete()).isEqualTo(Errors.NONE);

        assertThat(group.describeConsumers().error()).isEqualTo(Errors.GROUP_ID_NOT_FOUND);
        assertThat(group.group.isVacant()).isTrue();
        assertThat(group.replayed().isVacant()).isTrue();
    }

    @Test
    void isNoClassicGroupToThoseWhoAskForOne() {
        group.beat(joining("a"));

        assertThat(group.describe().phase()).isEqualTo(GroupPhase.DEAD);
        assertThat(group.describe().note()).contains("Group group is not a classic group.");
        assertThat(group.group.listing()).isEqualTo(new GroupListing("group", "consumer", "Stable", "consumer"));
    }

    @Test
    void anAdministratorRemovesMembers() {
        group.beat(joining("a"));
        group.beat(joining("b"));

        LeaveResult result = group.leave("a", "nobody").get();

        assertThat(result.members())
                .extracting(LeaveResult.LeftMember::error)
                .containsExactly(Errors.NONE, Errors.UNKNOWN_MEMBER_ID);
        assertThat(error(beating("a", 2, Optional.of(ALL)))).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(group.beat(beating("b", 3, Optional.empty())).assignment()).contains(ALL);
    }

    private Errors error(HeartbeatAsk ask) {
        return group.beat(ask).error();
    }

    private static ConsumerSettings settings(int maxSize, OptionalInt assignmentIntervalMs) {
        return new ConsumerSettings(
                Assignors.of(List.of()),
                maxSize,
                500_000,
                45_000,
                OptionalInt.empty(),
                assignmentIntervalMs,
                600_000,
                true,
                true);
    }
}
