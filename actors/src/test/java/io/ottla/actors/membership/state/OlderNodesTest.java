package io.ottla.actors.membership.state;

import static io.ottla.actors.membership.state.OlderNodes.LEVEL_UNKNOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.membership.state.OlderNodes.Await;
import io.ottla.actors.membership.state.OlderNodes.Proceed;
import io.ottla.actors.membership.state.OlderNodes.Refuse;
import io.ottla.actors.membership.state.OlderNodes.Verdict;
import io.ottla.actors.remote.NodeAddress;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node 1 starts with old folders. It and the nodes 2 and 3 are the voters, and node 4 is none. */
class OlderNodesTest {
    private static final int OLDER = 0;
    private static final int THIS_VERSION = 6;

    private final OlderNodes nodes = new OlderNodes(0);
    private long nowMs;

    @Test
    void aSingleNodeMigratesAtOnce() {
        assertThat(nodes.ofOldFolders(1, Set.of(), voters(1), 0)).isInstanceOf(Proceed.class);
    }

    @Test
    void theMigrationNeedsAMajorityOfTheVotersButNoOtherNode() {
        absent(2, 3);
        hear(4, THIS_VERSION, LEVEL_UNKNOWN);
        assertThat(verdict())
                .isInstanceOfSatisfying(
                        Await.class, await -> assertThat(await.why()).contains("the voters [2, 3]"));

        absent(4);
        hear(2, THIS_VERSION, LEVEL_UNKNOWN);
        assertThat(verdict()).isInstanceOf(Proceed.class);
    }

    @Test
    void anAddressThatIsSilentDelaysTheMigrationForAWhile() {
        nowMs = OlderNodes.SILENCE_MS - 1;
        absent(4);
        hear(2, THIS_VERSION, LEVEL_UNKNOWN);
        assertThat(verdict()).isInstanceOf(Await.class);

        nowMs++;
        assertThat(verdict()).isInstanceOf(Proceed.class);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4})
    void anOlderNodeOfALowerLevelIsRefusedWithTheRemedyEvenByAMajority(int level) {
        hear(2, THIS_VERSION, LEVEL_UNKNOWN);
        hear(3, OLDER, LEVEL_UNKNOWN);
        hear(4, OLDER, level);

        assertThat(verdict())
                .isInstanceOfSatisfying(
                        Refuse.class,
                        refuse -> assertThat(refuse.why()).contains(address(4).toString(), "stop all nodes"));
        assertThat(nodes.ofNewNode(nowMs)).isEqualTo(verdict());
    }

    @Test
    void anOlderNodeThatDoesNotServeHoldsTheMigrationBackUntilItIsGone() {
        nowMs = 10 * OlderNodes.SILENCE_MS;
        hear(3, OLDER, LEVEL_UNKNOWN);
        assertThat(nodes.ofNewNode(nowMs)).isInstanceOf(Await.class);

        nowMs += OlderNodes.SILENCE_MS / 2;
        absent(4);
        hear(2, THIS_VERSION, LEVEL_UNKNOWN);
        assertThat(verdict()).isInstanceOf(Await.class);

        absent(3);
        assertThat(verdict()).isInstanceOf(Proceed.class);
    }

    @Test
    void oneNodeThatServesAtLevel5LetsARollingUpgradeGoOn() {
        hear(2, OLDER, LEVEL_UNKNOWN);
        hear(3, OLDER, 5);

        assertThat(verdict()).isInstanceOf(Proceed.class);
        assertThat(nodes.ofNewNode(nowMs)).isInstanceOf(Proceed.class);
    }

    @Test
    void aForgottenNodeOfAnOldVersionKeepsNobodyOutOfAMigratedCluster() {
        hear(2, THIS_VERSION, 5);
        hear(4, OLDER, 0);

        assertThat(verdict()).isInstanceOf(Proceed.class);
    }

    private Verdict verdict() {
        return nodes.ofOldFolders(1, Set.of(address(2), address(3), address(4)), voters(3), nowMs);
    }

    private void hear(int id, int reads, int level) {
        nodes.heard(new OlderNodes.Answer(address(id), id, reads, level, nowMs));
    }

    private void absent(int... ids) {
        IntStream.of(ids).forEach(id -> nodes.absent(address(id), nowMs));
    }

    private static KnownVoters voters(int count) {
        return new KnownVoters(
                1,
                1,
                IntStream.rangeClosed(1, count)
                        .mapToObj(id -> new VoterAt(id, new UUID(0, id), address(id)))
                        .toList());
    }

    private static NodeAddress address(int id) {
        return new NodeAddress("node" + id, 2552);
    }
}
