package io.ottla.actors.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.Outbound;
import io.ottla.actors.journal.state.Replication;
import io.ottla.actors.journal.state.Snapshot;
import io.ottla.actors.journal.state.StoredJournal;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.journal.state.VoterCandidate;
import io.ottla.actors.journal.state.VoterReply;
import io.ottla.actors.journal.state.VoterState;
import io.ottla.actors.journal.state.WriterId;
import io.ottla.actors.journal.state.WriterLimits;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Safety rule Q9. */
class VoterCareTest {
    private static final WriterId WRITER = new WriterId(1, new UUID(1, 1));
    private static final KnownVoters FIRST = new KnownVoters(
            0,
            0,
            Stream.of(1, 2, 3)
                    .map(id -> new VoterAt(id, new UUID(0, id), new NodeAddress("node" + id, 2551)))
                    .toList());

    private final List<VoterState> voters = FIRST.voters().stream()
            .map(at -> new VoterState(
                    at.nodeId(), at.address(), StoredJournal.formatted(at.directoryId(), FIRST), 1 << 20))
            .toList();
    private final Replication replication = new Replication(
            WRITER,
            new VoterReply.LogRead(new UUID(0, 1), WRITER, Snapshot.beginning(FIRST), List.of()),
            new WriterLimits(500, 1_000, 1 << 20, 4 << 20),
            0);
    private final VoterCare care = new VoterCare(new UUID(0, 1), () -> new VoterRules(3, 600_000));
    private long nowMs;

    @Test
    void aVoterStaysWhileAnotherHangsThatIsNotFencedYet() {
        care.candidates(
                FIRST.voters().stream()
                        .map(at -> new VoterCandidate(at.nodeId(), at.directoryId(), at.address(), true))
                        .toList(),
                0);
        run(Set.of(1, 2, 3));

        care.decommission(Set.of(2));
        run(Set.of(1, 2));
        assertThat(replication.voters().voters()).extracting(VoterAt::nodeId).containsExactly(1, 2, 3);

        run(Set.of(1, 2, 3));
        assertThat(replication.voters().voters()).extracting(VoterAt::nodeId).containsExactly(1);
    }

    private void run(Set<Integer> answering) {
        for (long end = nowMs + 3_000; nowMs < end; nowMs += 100) {
            replication.tick(nowMs);
            care.step(replication, nowMs);
            for (Outbound sent : replication.drain()) {
                if (answering.contains(sent.to().nodeId())) {
                    replication.onReply(
                            voters.get(sent.to().nodeId() - 1)
                                    .handle(sent.request(), nowMs)
                                    .reply(),
                            nowMs);
                }
            }
        }
    }
}
