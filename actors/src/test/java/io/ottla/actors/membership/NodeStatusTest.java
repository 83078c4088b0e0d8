package io.ottla.actors.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.membership.state.Candidate;
import io.ottla.actors.membership.state.MemberAt;
import io.ottla.actors.membership.state.Standing;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class NodeStatusTest {
    private static final MemberAt SPEAKER = new MemberAt(new NodeAddress("first", 2551), 1);
    private static final MemberAt LISTENER = new MemberAt(new NodeAddress("second", 2551), 2);

    @Test
    void onlyANodeThatIsAMemberItselfCanSayThatAnotherIsNone() {
        assertThat(up(List.of(SPEAKER)).isUpWithout(LISTENER)).isTrue();
        assertThat(up(List.of(SPEAKER, LISTENER)).isUpWithout(LISTENER)).isFalse();
        assertThat(up(List.of()).isUpWithout(LISTENER))
                .as("it has left the cluster")
                .isFalse();
    }

    private static NodeStatus up(List<MemberAt> members) {
        Candidate self = new Candidate(SPEAKER.address(), UUID.randomUUID(), Optional.empty(), 0);
        return new NodeStatus(
                self,
                SPEAKER.uid(),
                1,
                Optional.of("cluster"),
                Optional.empty(),
                Standing.UP,
                Optional.empty(),
                members,
                6,
                6,
                false);
    }
}
