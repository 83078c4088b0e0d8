package io.ottla.actors.membership.state;

import static io.ottla.actors.membership.state.Nodes.voters;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.journal.state.KnownVoters;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExclusionTest {
    private static final KnownVoters THREE = voters(1, 1, 2, 3);

    private final Exclusion exclusion = new Exclusion(THREE);
    private final QuarantinedPeers quarantinedPeers = new QuarantinedPeers();

    @Test
    void aMajorityWithoutThisNodeMakesItCertain() {
        says(1, true, THREE);
        assertThat(exclusion.isCertain(0, quarantinedPeers)).isFalse();
        says(2, true, THREE);
        assertThat(exclusion.isCertain(0, quarantinedPeers)).isTrue();
    }

    @Test
    void votersThatHaveThisNodeOrAreInNoClusterDoNotCount() {
        says(1, true, THREE);
        says(2, false, THREE);
        says(3, false, THREE);
        assertThat(exclusion.isCertain(0, quarantinedPeers)).isFalse();
    }

    @Test
    void theNewestVotersDecide() {
        says(1, true, THREE);
        says(2, true, voters(2, 3, 4, 5));
        assertThat(exclusion.isCertain(0, quarantinedPeers)).isFalse();
    }

    @Test
    void aNodeThatHasSeveredAMajorityIsWithoutIt() {
        quarantinedPeers.add(incarnation(2, 20));
        assertThat(exclusion.isCertain(0, quarantinedPeers)).isFalse();
        quarantinedPeers.add(incarnation(3, 30));
        assertThat(exclusion.isCertain(0, quarantinedPeers)).isTrue();
    }

    @Test
    void oneThatIsSeveredAndOneThatIsWithoutItMakeAMajority() {
        quarantinedPeers.add(incarnation(2, 20));
        says(3, true, THREE);
        assertThat(exclusion.isCertain(0, quarantinedPeers)).isTrue();
    }

    @Test
    void anotherIncarnationOfASeveredNodeIsHeard() {
        quarantinedPeers.add(incarnation(2, 20));
        quarantinedPeers.add(incarnation(3, 30));
        quarantinedPeers.heard(List.of(incarnation(2, 20), incarnation(3, 31)));
        assertThat(exclusion.isCertain(0, quarantinedPeers)).isFalse();
    }

    @Test
    void whoIsBackBeforeItsFormerIncarnationIsSeveredIsHeard() {
        quarantinedPeers.heard(List.of(incarnation(2, 20)));
        quarantinedPeers.heard(List.of(incarnation(2, 21)));
        quarantinedPeers.heard(List.of(incarnation(2, 20)));
        quarantinedPeers.add(incarnation(2, 20));
        quarantinedPeers.add(incarnation(3, 30));
        assertThat(exclusion.isCertain(0, quarantinedPeers)).isFalse();
    }

    @Test
    void votersThatLeaveInOrderHaveRemovedNobody() {
        quarantinedPeers.heard(List.of(incarnation(1, 10), incarnation(2, 20), incarnation(3, 30)));
        quarantinedPeers.add(incarnation(1, 10));
        quarantinedPeers.takesLeave(incarnation(1, 10));
        quarantinedPeers.takesLeave(incarnation(2, 20));
        quarantinedPeers.heard(List.of(incarnation(2, 20)));
        quarantinedPeers.add(incarnation(2, 20));
        quarantinedPeers.add(incarnation(3, 30));
        assertThat(exclusion.isCertain(0, quarantinedPeers)).isFalse();

        quarantinedPeers.add(incarnation(2, 21));
        assertThat(exclusion.isCertain(0, quarantinedPeers)).isTrue();
    }

    @Test
    void oneVotersQuarantineIsEnoughWhileTheThirdIsSilent() {
        quarantinedBy(2);
        assertThat(blocksMajority(0)).isTrue();

        says(3, false, THREE);

        assertThat(blocksMajority(3_000)).isFalse();
        assertThat(blocksMajority(3_001)).isTrue();
    }

    @Test
    void theLastNodeStaysAfterOneVoterWasDownedAndTheOtherHasLeft() {
        quarantinedPeers.add(incarnation(2, 20));
        quarantinedBy(3);
        quarantinedPeers.takesLeave(incarnation(3, 30));

        assertThat(blocksMajority(0)).isFalse();
    }

    @Test
    void aQuarantineCountsNoMoreWhenItsNodeHasRestarted() {
        quarantinedBy(2);
        quarantinedPeers.heard(List.of(incarnation(2, 21)));

        assertThat(blocksMajority(0)).isFalse();
    }

    @Test
    void aNodeStaysWhileItsReturnWouldMakeNoMajority() {
        KnownVoters five = voters(2, 1, 2, 3, 4, 5);
        says(2, true, five);
        assertThat(blocksMajority(0)).isFalse();

        says(3, false, five);

        assertThat(blocksMajority(0)).isTrue();
    }

    private void quarantinedBy(int voter) {
        quarantinedPeers.add(incarnation(voter, 10L * voter));
        exclusion.quarantinedBy(Nodes.address(voter));
    }

    /** For node 1. */
    private boolean blocksMajority(long nowMs) {
        return exclusion.blocksMajority(nowMs, quarantinedPeers, Nodes.directory(1));
    }

    private static MemberAt incarnation(int node, long uid) {
        return new MemberAt(Nodes.address(node), uid);
    }

    private void says(int voter, boolean withoutMe, KnownVoters known) {
        exclusion.said(voter, Nodes.directory(voter), withoutMe, known, 0);
    }
}
