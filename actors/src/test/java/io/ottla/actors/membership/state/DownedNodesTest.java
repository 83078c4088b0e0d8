package io.ottla.actors.membership.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import org.junit.jupiter.api.Test;

class DownedNodesTest {
    private static final NodeAddress ADDRESS = new NodeAddress("a", 1);
    private static final MemberAt DOWNED = new MemberAt(ADDRESS, 7);
    private static final MemberAt OTHER = new MemberAt(new NodeAddress("b", 1), 8);

    private final DownedNodes nodes = new DownedNodes();

    @Test
    void namesADownedNodeBeforeAndAfterItsRemovalAndThenForgetsIt() {
        nodes.add(DOWNED, 100);

        assertThat(nodes.addresses(List.of(DOWNED, OTHER), 100)).containsExactly(ADDRESS);
        assertThat(nodes.addresses(List.of(OTHER), 100 + DownedNodes.KEPT_MS)).containsExactly(ADDRESS);
        assertThat(nodes.addresses(List.of(OTHER), 101 + DownedNodes.KEPT_MS)).isEmpty();
    }

    @Test
    void aNodeThatHasJoinedAgainIsNotDowned() {
        nodes.add(DOWNED, 100);

        assertThat(nodes.addresses(List.of(new MemberAt(ADDRESS, 9), OTHER), 200))
                .isEmpty();
    }
}
