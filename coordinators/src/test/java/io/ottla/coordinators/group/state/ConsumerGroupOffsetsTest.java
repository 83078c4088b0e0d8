package io.ottla.coordinators.group.state;

import static io.ottla.coordinators.group.state.TestGroup.partitions;
import static io.ottla.coordinators.group.state.TestHeartbeats.ask;
import static io.ottla.coordinators.group.state.TestHeartbeats.beating;
import static io.ottla.coordinators.group.state.TestHeartbeats.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.coordinators.group.state.assignor.PartitionSet;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Commits, fetches and expiry of offsets in a group of the consumer protocol. */
class ConsumerGroupOffsetsTest {
    private static final PartitionSet ALL = partitions("orders", 0, 1, 2, 3);

    private final TestGroup group = new TestGroup();

    @Test
    void refusesACommitOfAVersionWithoutMemberEpochs() {
        group.beat(joining("a"));
        Asked<OffsetsAnswer> asked = new Asked<>();

        group.tell(new GroupCommand.CommitOffsets(
                TestGroup.ID,
                "a",
                Optional.empty(),
                1,
                Optional.empty(),
                false,
                List.of(TestGroup.offset("orders", 0, 5)),
                asked));

        assertThat(asked.get().error()).isEqualTo(Errors.UNSUPPORTED_VERSION);
        assertThat(group.offsets()).isEmpty();
    }

    @Test
    void takesCommitsOfTheMembersEpochAndOfEarlierOnesForWhatItHasHadSince() {
        group.beat(joining("a"));
        assertThat(commit("a", 2, "orders")).isEqualTo(Errors.NONE);
        assertThat(commit("a", 3, "orders")).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(commit("stranger", 2, "orders")).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
        assertThat(commit("", -1, "orders")).isEqualTo(Errors.UNKNOWN_MEMBER_ID);

        group.topics = group.topics.with("orders", 5);
        group.beat(beating("a", 2, Optional.of(ALL)));

        assertThat(commit("a", 2, "orders")).isEqualTo(Errors.NONE);
        assertThat(commit("a", 0, "orders")).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(commit("a", 2, "payments")).isEqualTo(Errors.STALE_MEMBER_EPOCH);
    }

    @Test
    void fetchesOffsetsOfMembersInTheirEpochAndOfStrangers() {
        group.beat(joining("a"));

        assertThat(fetch("", -1)).isEqualTo(Errors.NONE);
        assertThat(fetch("a", 2)).isEqualTo(Errors.NONE);
        assertThat(fetch("a", 3)).isEqualTo(Errors.STALE_MEMBER_EPOCH);
        assertThat(fetch("b", 2)).isEqualTo(Errors.UNKNOWN_MEMBER_ID);
    }

    @Test
    void keepsOffsetsOfWhatItReadsAndLetsOthersBeDeleted() {
        group.beat(joining("a"));
        commit("a", 2, "orders");
        commit("a", 2, "payments");
        Asked<OffsetsAnswer> asked = new Asked<>();
        TopicPartition read = new TopicPartition("orders", 0);
        TopicPartition unread = new TopicPartition("payments", 0);

        group.tell(new GroupCommand.DeleteOffsets(TestGroup.ID, List.of(read, unread), asked));

        assertThat(asked.get().errorOf(read)).isEqualTo(Errors.GROUP_SUBSCRIBED_TO_TOPIC);
        assertThat(asked.get().errorOf(unread)).isEqualTo(Errors.NONE);
        assertThat(group.offsets()).containsOnlyKeys(read);
    }

    @Test
    void expiresUnusedOffsetsAndThenTheGroup() {
        group.beat(joining("a"));
        commit("a", 2, "orders");
        commit("a", 2, "payments");
        for (int waited = 0; waited <= TestGroup.LIMITS.offsetsRetentionMs(); waited += 40_000) {
            group.pass(40_000);
            group.beat(beating("a", 2, Optional.empty()));
        }
        group.tell(new GroupCommand.Expire(TestGroup.ID, OlderOffsets.EXPIRE));
        assertThat(group.offsets()).containsOnlyKeys(new TopicPartition("orders", 0));

        group.beat(ask("a", -1, -1, Optional.empty(), Optional.empty()));
        group.failOver();
        group.pass(TestGroup.LIMITS.offsetsRetentionMs() - 1);
        group.tell(new GroupCommand.Expire(TestGroup.ID, OlderOffsets.EXPIRE));
        assertThat(group.offsets())
                .as("an old commit of a group that has just been left")
                .hasSize(1);

        group.pass(1);
        group.tell(new GroupCommand.Expire(TestGroup.ID, OlderOffsets.EXPIRE));
        assertThat(group.offsets()).isEmpty();
        assertThat(group.group.isVacant()).isTrue();
    }

    private Errors commit(String member, int epoch, String topic) {
        OffsetToCommit offset = new OffsetToCommit(new TopicPartition(topic, 0), TestTopics.id(topic), 5, -1, "", -1);
        return group.commit(member, epoch, offset).get().errorOf(offset.partition());
    }

    private Errors fetch(String member, int epoch) {
        Asked<FetchedOffsets> asked = new Asked<>();
        group.tell(new GroupCommand.FetchOffsets(TestGroup.ID, member, epoch, Optional.empty(), false, asked));
        return asked.get().error();
    }
}
