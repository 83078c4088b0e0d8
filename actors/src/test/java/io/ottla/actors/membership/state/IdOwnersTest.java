package io.ottla.actors.membership.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.remote.NodeAddress;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IdOwnersTest {
    private static final IdOwners.Claimant OWNER = new IdOwners.Claimant(Nodes.address(3), Nodes.directory(3));
    private static final IdOwners.Claimant REPLACEMENT = new IdOwners.Claimant(Nodes.address(4), Nodes.directory(4));
    private static final Set<NodeAddress> OWNER_ALONE = Set.of(OWNER.address());
    private static final long LATER = 60_000;

    private final IdOwners owners = new IdOwners();

    @BeforeEach
    void theOwnerHasJoined() {
        owners.heard(3, OWNER, 0);
    }

    @Test
    void theIdOfANodeThatIsNoMemberIsFreeAtAnyAddress() {
        assertThat(ask(Set.of(), Set.of(), LATER)).isEqualTo(new IdOwners.Admit(3));
    }

    @Test
    void theIdOfAMemberThatKeepsAnsweringIsRefused() {
        assertThat(ask(OWNER_ALONE, Set.of(), LATER)).isEqualTo(new IdOwners.Wait());
        assertThat(ask(OWNER_ALONE, Set.of(), LATER + IdOwners.OWNER_TIMEOUT_MS))
                .isEqualTo(new IdOwners.Refuse(3, OWNER.address()));
    }

    @Test
    void aReplacementWaitsUntilASilentOwnerIsRemoved() {
        assertThat(ask(OWNER_ALONE, Set.of(), LATER)).isEqualTo(new IdOwners.Wait());
        assertThat(ask(OWNER_ALONE, OWNER_ALONE, 2 * LATER)).isEqualTo(new IdOwners.Wait());
        assertThat(ask(Set.of(), Set.of(), 2 * LATER)).isEqualTo(new IdOwners.Admit(3));
    }

    @Test
    void anIdThatWasJustGivenIsKeptWhileItsOwnerJoins() {
        assertThat(ask(Set.of(), Set.of(), IdOwners.OWNER_TIMEOUT_MS - 1)).isEqualTo(new IdOwners.Wait());
    }

    @Test
    void anotherNodeAtTheOwnersAddressDoesNotHoldTheId() {
        owners.heard(5, new IdOwners.Claimant(OWNER.address(), Nodes.directory(5)), LATER);

        assertThat(owners.wanted(3, REPLACEMENT, new IdOwners.View(Map.of(), OWNER_ALONE, Set.of()), LATER))
                .isEqualTo(new IdOwners.Admit(3));
    }

    @Test
    void anAddressIsTakenOverOnceAnotherNodeSpeaksFromIt() {
        assertThat(owners.isTakenOver(OWNER.address(), 3)).isFalse();
        assertThat(owners.isTakenOver(REPLACEMENT.address(), 3)).isFalse();

        owners.heard(5, new IdOwners.Claimant(OWNER.address(), Nodes.directory(5)), LATER);

        assertThat(owners.isTakenOver(OWNER.address(), 3)).isTrue();
        assertThat(owners.isTakenOver(OWNER.address(), 5)).isFalse();
        assertThat(ask(OWNER_ALONE, Set.of(), LATER))
                .as("although the metadata still names the address")
                .isEqualTo(new IdOwners.Admit(3));
    }

    @Test
    void aNodeThatWantsNoIdGetsTheLowestFreeOneEachTimeItAsks() {
        assertThat(owners.any(REPLACEMENT, Set.of(1, 2), LATER)).isEqualTo(new IdOwners.Admit(4));
        assertThat(owners.any(REPLACEMENT, Set.of(1, 2), LATER)).isEqualTo(new IdOwners.Admit(4));
    }

    private IdOwners.Outcome ask(Set<NodeAddress> members, Set<NodeAddress> unreachable, long nowMs) {
        return owners.wanted(
                3, REPLACEMENT, new IdOwners.View(Map.of(3, OWNER.address()), members, unreachable), nowMs);
    }
}
