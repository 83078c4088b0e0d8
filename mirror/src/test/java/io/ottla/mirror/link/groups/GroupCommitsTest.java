package io.ottla.mirror.link.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.mirror.link.admin.Answers;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.junit.jupiter.api.Test;

class GroupCommitsTest {
    private static final TopicPartition MOVED = new TopicPartition("moved", 0);
    private static final TopicPartition WAITING = new TopicPartition("waiting", 0);
    private static final Map<TopicPartition, Long> ENDS = Map.of(MOVED, 100L, WAITING, 100L);

    private final CopiedOffsets previous = new CopiedOffsets("east");

    @Test
    void aGroupWhoseOffsetsCannotBeReadHereStopsNoOther() {
        var commits = new GroupCommits(
                Map.of("good", at(7), "bad", at(7)),
                previous,
                new Answers<>(Map.of("good", Map.of()), Map.of("bad", new CoordinatorNotAvailableException("gone"))),
                ENDS);
        commits.remember();

        assertThat(commits.changes()).isEqualTo(Map.of("good", at(7)));
        assertThat(commits.failures()).containsOnlyKeys("bad");
        assertThat(previous.of("good", ENDS.keySet())).containsOnlyKeys(MOVED, WAITING);
        assertThat(previous.of("bad", ENDS.keySet())).isEmpty();
    }

    @Test
    void membersHereOwnOnlyTheTopicsThatTheyRead() {
        GroupCommits commits = commits(at(7), Map.of());
        commits.failed("billing", new UnknownMemberIdException("not empty"));
        commits.membersRead("billing", Set.of("moved"), false);
        commits.remember();

        assertThat(commits.refusedByTopic()).isEqualTo(Map.of("waiting", Set.of("billing")));
        assertThat(commits.failures()).isEmpty();
        assertThat(previous.of("billing", ENDS.keySet()))
                .as("neither offset has arrived")
                .isEmpty();
    }

    @Test
    void membersThatHaveReachedTheSourcesOffsetNeedNoLaterCommit() {
        previous.put("billing", MOVED, 5);
        previous.put("billing", WAITING, 5);
        GroupCommits commits =
                commits(at(7), Map.of(MOVED, new OffsetAndMetadata(9), WAITING, new OffsetAndMetadata(6)));
        commits.failed("billing", new UnknownMemberIdException("not empty"));
        commits.membersRead("billing", Set.of("moved", "waiting"), false);
        commits.remember();

        assertThat(previous.of("billing", ENDS.keySet())).isEqualTo(Map.of(MOVED, 7L, WAITING, 5L));
    }

    @Test
    void aResetHereStaysUntilTheGroupMovesAtTheSource() {
        commits(at(90), Map.of()).remember();

        GroupCommits afterTheReset = commits(at(90), at(10));

        assertThat(afterTheReset.changes()).isEmpty();
        assertThat(afterTheReset.behind()).isEqualTo(Map.of("moved", Set.of("billing"), "waiting", Set.of("billing")));
        assertThat(commits(at(91), at(10)).changes()).isEqualTo(Map.of("billing", at(91)));
    }

    @Test
    void anOffsetThatWasLoweredToTheMirrorsEndFollowsThatEnd() {
        commits(at(150), Map.of()).remember();

        var commits = new GroupCommits(
                Map.of("billing", at(150)),
                previous,
                new Answers<>(Map.of("billing", at(100)), Map.of()),
                Map.of(MOVED, 200L, WAITING, 200L));

        assertThat(commits.changes()).isEqualTo(Map.of("billing", at(150)));
    }

    @Test
    void aPromoteWaitsForMembersThatHaveNotReachedTheSourcesOffsets() {
        GroupCommits commits =
                commits(at(7), Map.of(MOVED, new OffsetAndMetadata(7), WAITING, new OffsetAndMetadata(3)));
        commits.failed("billing", new UnknownMemberIdException("not empty"));
        commits.membersRead("billing", Set.of("moved", "waiting"), true);

        assertThat(commits.refusedByTopic()).isEqualTo(Map.of("waiting", Set.of("billing")));
    }

    @Test
    void aGroupThatIsAheadHereIsNotJudgedBeforeTheSavedOffsetsAreRead() {
        GroupCommits commits = commits(at(20), at(100));
        commits.remember();

        assertThat(commits.changes()).isEmpty();
        assertThat(previous.of("billing", ENDS.keySet())).isEmpty();
    }

    private GroupCommits commits(
            Map<TopicPartition, OffsetAndMetadata> source, Map<TopicPartition, OffsetAndMetadata> here) {
        return new GroupCommits(
                Map.of("billing", source), previous, new Answers<>(Map.of("billing", here), Map.of()), ENDS);
    }

    private static Map<TopicPartition, OffsetAndMetadata> at(long offset) {
        return Map.of(MOVED, new OffsetAndMetadata(offset), WAITING, new OffsetAndMetadata(offset));
    }
}
