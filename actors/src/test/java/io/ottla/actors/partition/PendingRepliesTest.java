package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class PendingRepliesTest {
    private final PendingReplies pending = new PendingReplies();
    private final List<AppendReply> answers = new ArrayList<>();

    @Test
    void answersOnceTheAcknowledgementThatWasAskedForIsReached() {
        add(4, true);
        add(9, false);

        pending.complete(5, 0);
        assertThat(answers).isEmpty();

        pending.complete(10, 0);
        assertThat(offsets()).containsExactly(9L);

        pending.complete(10, 5);
        assertThat(offsets()).containsExactly(9L, 4L);
    }

    @Test
    void aWatermarkAtTheLastRecordIsNotPastIt() {
        add(4, true);

        pending.complete(5, 4);

        assertThat(answers).isEmpty();
    }

    @Test
    void refusesEverybodyWhenTheLeaderResigns() {
        add(4, true);
        add(9, true);

        pending.refuse(Errors.NOT_LEADER_OR_FOLLOWER);

        assertThat(answers).hasSize(2).allMatch(AppendReply.Refused.class::isInstance);
        assertThat(pending.isEmpty()).isTrue();
    }

    @Test
    void onlyAppendsWithADeadlineTimeOut() {
        pending.awaitWatermark(pending(2, Partition.Append.NO_DEADLINE));
        pending.awaitWatermark(pending(4, 30_000));

        assertThat(pending.expire(29_999)).isTrue();
        assertThat(answers).isEmpty();
        assertThat(pending.expire(30_000)).isFalse();

        assertThat(answers).containsExactly(AppendReply.Refused.of(Errors.REQUEST_TIMED_OUT));
        pending.complete(10, 10);
        assertThat(answers).hasSize(2).last().isEqualTo(new AppendReply.Accepted(2, 2, -1, 0));
    }

    private void add(long lastOffset, boolean committed) {
        PendingReplies.Pending append = pending(lastOffset, Partition.Append.NO_DEADLINE);
        if (committed) {
            pending.awaitWatermark(append);
        } else {
            pending.awaitDisk(append);
        }
    }

    private PendingReplies.Pending pending(long lastOffset, long deadlineMs) {
        return new PendingReplies.Pending(
                lastOffset, deadlineMs, answers::add, new AppendReply.Accepted(lastOffset, lastOffset, -1, 0));
    }

    private List<Long> offsets() {
        return answers.stream()
                .map(answer -> ((AppendReply.Accepted) answer).lastOffset())
                .toList();
    }
}
