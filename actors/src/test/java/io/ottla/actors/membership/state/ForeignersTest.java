package io.ottla.actors.membership.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.remote.NodeAddress;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ForeignersTest {
    private static final NodeAddress SECOND = Nodes.address(2);
    private static final NodeAddress THIRD = Nodes.address(3);

    @Test
    void aStrangerAtOneKnownAddressBlocksNothing() {
        assertThat(strangerAtThird(SECOND, THIRD).blockStart(Set.of(SECOND, THIRD), false))
                .isFalse();
        assertThat(strangerAtThird(THIRD).blockStart(Set.of(SECOND, THIRD), false))
                .isFalse();
        assertThat(strangerAtThird(THIRD).blockStart(Set.of(THIRD), true)).isFalse();
    }

    @Test
    void aNodeWaitsForThoseThatItRemembersAlthoughItsJoinAddressHasANewOwner() {
        assertThat(strangerAtThird(THIRD).blockStart(Set.of(SECOND), false)).isFalse();
    }

    @Test
    void aGreetingFromANodeThatWasNotAskedBlocksNothing() {
        assertThat(strangerAtThird().blockStart(Set.of(), true)).isFalse();
    }

    @Test
    void aFolderThatIsPointedAtAnotherClusterIsRefusedAfterAWhile() {
        Foreigners foreigners = strangerAtThird(SECOND, THIRD);

        assertThat(foreigners.blockStart(Set.of(), true)).isTrue();
        assertThat(foreigners.refusal("own", Foreigners.OWN_CLUSTER_TIMEOUT_MS)).isEmpty();
        assertThat(foreigners
                        .refusal("own", Foreigners.OWN_CLUSTER_TIMEOUT_MS + 1)
                        .orElseThrow())
                .contains("other", "own", "--join");
    }

    @Test
    void aFolderWhoseEveryAddressBelongsToAnotherClusterIsRefusedUnlessItsOwnAnswers() {
        Foreigners foreigners = strangerAtThird(THIRD);
        assertThat(foreigners.blockStart(Set.of(THIRD), false)).isTrue();

        foreigners.heardOwn();
        assertThat(foreigners.blockStart(Set.of(THIRD), false)).isFalse();
    }

    private static Foreigners strangerAtThird(NodeAddress... join) {
        Foreigners foreigners = new Foreigners(Set.of(join), 0);
        foreigners.heard(THIRD, "other");
        return foreigners;
    }
}
