package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.Controller.ForcedLogs;
import io.ottla.actors.controller.Controller.RegisterBroker;
import io.ottla.actors.controller.LogHistory;
import io.ottla.actors.metadata.MetadataImageCodec;
import io.ottla.limits.level.Capability;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Who leads after a power failure of three durable nodes, of which node 3 led last (safety rule M13). */
class ForcedReplicasTest extends CrashedReplicas {
    private static final long BRIEF_MS = MINUTE_MS / 4;

    @BeforeEach
    void raiseTheLevel() {
        image = Clusters.atLevel(image, Capability.DURABLE_ELIGIBILITY.level());
    }

    @Test
    void twoOfThreeElectAfterABriefWaitForTheThird() {
        twoReturn(log(90, 0, 0), log(100, 0, 0));
        pass(BRIEF_MS - 1);
        report(1, log(90, 0, 0));
        assertThat(leader()).isEqualTo(NOBODY);

        waitAndReport(log(90, 0, 0));

        assertThat(partition().isr()).containsExactly(2);
        assertThat(partition().crashed()).isEmpty();
    }

    @Test
    void aLongerCopyOfTheForcedLogWins() {
        twoReturn(log(110, 0, 0), log(100, 0, 0));

        waitAndReport(log(110, 0, 0));

        assertThat(leader()).isEqualTo(1);
        assertThat(partition().elr()).containsExactlyInAnyOrder(2, 3);
    }

    @Test
    void theLastLeaderThatReturnsInTimeKeepsItsUncommittedRecords() {
        twoReturn(log(100, 0, 0), log(100, 0, 0));

        returns(3, everything(3));
        report(3, log(120, 0, 0));

        assertThat(leader()).isEqualTo(3);
    }

    @Test
    void aForcedLogThatLacksWhatAnotherKnowsToBeCommittedElectsNobody() {
        LogHistory witness = LogHistory.of(log(90, 0, 0).epochs(), 0, 90, 90);
        twoReturn(witness, log(40, 0, 0));

        pass(2 * MINUTE_MS);
        report(1, witness);

        assertThat(leader()).isEqualTo(NOBODY);
    }

    @Test
    void aReplicaThatLeftWhileTheOthersCouldCommitIsNotEligible() {
        returns(1, everything(1));
        fence(2, 3);
        report(1, log(90, 0, 0));

        pass(2 * MINUTE_MS);
        report(1, log(90, 0, 0));

        assertThat(leader()).isEqualTo(NOBODY);
        assertThat(partition().elr()).containsExactlyInAnyOrder(2, 3);
    }

    @Test
    void anUnforcedTopicIsNotEligible() {
        returns(1, everything(1));
        returns(2, new ForcedLogs(incarnation(2), List.of(topic().id())));

        assertThat(partition().elr()).isEmpty();
    }

    @Test
    void theListOfAnEarlierProcessCountsForNothing() {
        returns(1, everything(1));
        ForcedLogs list = everything(2);
        returns(2, list);
        assertThat(partition().crashed()).containsExactly(2);

        returns(2, list);

        assertThat(partition().elr()).isEmpty();
        assertThat(partition().crashed()).isEmpty();
    }

    @Test
    void nothingIsEligibleBeforeTheLevelIsRaised() {
        image = Clusters.atLevel(image, Capability.DURABLE_ELIGIBILITY.level() - 1);

        returns(1, everything(1));
        returns(2, everything(2));

        assertThat(partition().elr()).isEmpty();
    }

    @Test
    void aNewControllerStillComparesTheLogs() {
        twoReturn(log(110, 0, 0), log(100, 0, 0));
        image = MetadataImageCodec.decode(MetadataImageCodec.encode(image));
        decisions = controller(false);

        report(2, log(100, 0, 0));
        assertThat(leader()).isEqualTo(NOBODY);
        report(1, log(110, 0, 0));
        waitAndReport(log(110, 0, 0));

        assertThat(leader()).isEqualTo(1);
    }

    private void twoReturn(LogHistory first, LogHistory second) {
        returns(1, everything(1));
        returns(2, everything(2));
        fence(3);
        report(1, first);
        report(2, second);
    }

    private void waitAndReport(LogHistory first) {
        pass(BRIEF_MS);
        report(1, first);
    }

    private ForcedLogs everything(int id) {
        return new ForcedLogs(incarnation(id), List.of());
    }

    private void returns(int id, ForcedLogs forced) {
        RegisterBroker plain = Clusters.registration(id, UUID.randomUUID(), -1);
        fence(id);
        decide(Clusters.withLogs(
                plain,
                image.node(id).orElseThrow().quorumDirectoryId(),
                plain.logDirs(),
                -1,
                Optional.empty(),
                Optional.of(new Controller.LogChanges(List.of(), List.of(), 0, Optional.of(forced)))));
        decide(new Controller.BrokerReady(id, incarnation(id)));
    }
}
