package io.ottla.actors.membership.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.journal.state.WriterId;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RivalVotersTest {

    @ParameterizedTest(name = "{4}")
    @CsvSource({
        "0, 1 2 3,     2 3, true,  the lost voters run again",
        "1, 2,         2,   true,  another node was recovered too",
        "0, 1 2 3,     4,   false, a node without a vote has kept running",
        "0, 1 2 3 4 5, 2 6, false, a minority has kept running",
        "0, 1,         2,   false, the only voter's journal was put back",
        "1, 1,         2,   false, the recovered voter restarts"
    })
    void aRecoveredNodeJoinsUnlessOthersRunTheJournal(
            int recoveries, String voters, String running, boolean refused, String unused) {
        KnownVoters own = new KnownVoters(WriterId.RECOVERY_STEP + 3, 9, nodes("1"));
        KnownVoters theirs = new KnownVoters(recoveries * WriterId.RECOVERY_STEP + 3, 9, nodes(voters));
        List<MemberAt> members = nodes(running).stream()
                .map(node -> new MemberAt(node.address(), 1))
                .toList();

        assertThat(RivalVoters.refusal(own, theirs, members).isPresent()).isEqualTo(refused);
    }

    private static List<VoterAt> nodes(String ids) {
        return Stream.of(ids.split(" "))
                .map(Integer::valueOf)
                .map(id -> new VoterAt(id, new UUID(0, id), new NodeAddress("node" + id, 2551)))
                .toList();
    }
}
