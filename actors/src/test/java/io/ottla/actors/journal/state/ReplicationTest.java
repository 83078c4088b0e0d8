package io.ottla.actors.journal.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ReplicationTest {
    private static final WriterLimits PACE = new WriterLimits(500, 1_000, 1L << 20, 4L << 20);
    private static final WriterId WRITER = new WriterId(1, new UUID(1, 1));
    private static final VoterAt VOTER = new VoterAt(2, new UUID(0, 2), new NodeAddress("10.0.0.2", 2551));

    private final Replication replication = new Replication(
            WRITER,
            new VoterReply.LogRead(
                    VOTER.directoryId(), WRITER, Snapshot.beginning(new KnownVoters(0, 0, List.of(VOTER))), List.of()),
            PACE,
            0);

    @Test
    void whatWasNotAnsweredIsSentAgainAfterASecond() {
        assertThat(replication.drain()).hasSize(1);

        replication.tick(999);
        assertThat(replication.drain()).isEmpty();

        replication.tick(1_000);
        assertThat(replication.drain()).hasSize(1);
    }

    @Test
    void aLargeMessageIsNotSentAgainWhileItMayBeOnItsWay() {
        answerAll();

        replication.append(new Payload.Events("controller", 1, List.of(new byte[3_000_000])), 0);
        assertThat(replication.drain()).hasSize(1);

        replication.tick(3_900);
        assertThat(replication.drain()).isEmpty();
        replication.tick(4_200);
        assertThat(replication.drain()).hasSize(1);
    }

    @Test
    void anEntryDoesNotWaitForTheAnswerToAnIdleAppend() {
        answerAll();
        replication.tick(500);
        assertThat(replication.drain()).singleElement().matches(Outbound::idle);

        replication.append(new Payload.Events("controller", 1, List.of(new byte[100])), 510);

        assertThat(replication.drain()).singleElement().matches(entry -> !entry.idle());
    }

    @Test
    void aLateAnswerToAnIdleAppendConfirmsNoLaterRound() {
        answerAll();
        replication.tick(500);
        List<Outbound> idle = replication.drain();
        long round = replication.confirm(510);
        List<Outbound> confirming = replication.drain();

        answer(idle);
        assertThat(replication.confirmedRound()).isLessThan(round);

        assertThat(confirming).singleElement().matches(request -> !request.idle());
        answer(confirming);
        assertThat(replication.confirmedRound()).isGreaterThanOrEqualTo(round);
    }

    @Test
    void aVoterIsStuckWhileItLacksACommittedEntryAndStoresNone() {
        VoterAt second = new VoterAt(3, new UUID(0, 3), new NodeAddress("10.0.0.3", 2551));
        VoterAt third = new VoterAt(4, new UUID(0, 4), new NodeAddress("10.0.0.4", 2551));
        Snapshot base = Snapshot.beginning(new KnownVoters(0, 0, List.of(VOTER, second, third)));
        Replication three =
                new Replication(WRITER, new VoterReply.LogRead(VOTER.directoryId(), WRITER, base, List.of()), PACE, 0);
        three.onReply(new VoterReply.Appended(VOTER.directoryId(), WRITER, 1, 1), 0);
        three.onReply(new VoterReply.Appended(second.directoryId(), WRITER, 2, 1), 0);

        assertThat(three.stuckVoters(0)).isEmpty();
        assertThat(three.stuckVoters(4_999)).isEmpty();
        assertThat(three.stuckVoters(5_000)).containsExactly(4);

        three.onReply(new VoterReply.Appended(third.directoryId(), WRITER, 3, 1), 5_100);
        assertThat(three.stuckVoters(60_000)).isEmpty();
    }

    @Test
    void aVoterThatHasLostWhatItAcknowledgedGetsItAgain() {
        answerAll();
        replication.tick(500);
        VoterRequest.Append idle =
                (VoterRequest.Append) replication.drain().get(0).request();

        replication.onReply(new VoterReply.Mismatch(VOTER.directoryId(), WRITER, idle.round(), 0), 510);

        assertThat(replication.drain())
                .singleElement()
                .matches(again -> ((VoterRequest.Append) again.request()).prevIndex() == 0);
    }

    private void answerAll() {
        for (List<Outbound> sent = replication.drain(); !sent.isEmpty(); sent = replication.drain()) {
            answer(sent);
        }
    }

    private void answer(List<Outbound> requests) {
        VoterRequest.Append append = (VoterRequest.Append) requests.get(0).request();
        replication.onReply(
                new VoterReply.Appended(VOTER.directoryId(), WRITER, append.round(), append.writersEnd()), 0);
    }
}
