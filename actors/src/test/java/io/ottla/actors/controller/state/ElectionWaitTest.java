package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.StallReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which replicas an election waits for, and how long (safety rule M13). */
class ElectionWaitTest extends CrashedReplicas {
    @Test
    void waitsForTheLastLeaderWithoutEndAndThenAMinuteForTheOthers() {
        fence(1, 2, 3);
        restart(2);
        report(2, log(3_000, 0, 0));
        pass(10 * MINUTE_MS);
        report(2, log(3_000, 0, 0));
        assertThat(leader()).isEqualTo(NOBODY);

        restart(3);
        report(3, log(1_200, 0, 0));
        pass(MINUTE_MS - 1);
        report(3, log(1_200, 0, 0));
        assertThat(leader()).isEqualTo(NOBODY);

        pass(1);
        report(3, log(1_200, 0, 0));
        assertThat(leader()).isEqualTo(2);
    }

    @Test
    void anEligibleReplicaThatReturnsLateFromACrashIsWaitedFor() {
        fence(1, 2, 3);
        restart(1, 3);
        report(1, log(1_000, 0, 0));
        report(3, log(1_200, 0, 0));
        pass(10 * MINUTE_MS);
        assertThat(partition().elr()).containsExactly(2);

        restart(2);
        report(3, log(1_200, 0, 0));
        assertThat(leader()).isEqualTo(NOBODY);

        report(2, log(3_000, 0, 0));
        assertThat(leader()).isEqualTo(2);
    }

    @ParameterizedTest(name = "its node serves meanwhile: {0}")
    @ValueSource(booleans = {true, false})
    void aReplicaThatOpensItsLogIsWaitedForBeyondTheMinute(boolean serves) {
        beginToOpenTheLogOfNode1(serves);

        pass(10 * MINUTE_MS, Set.of(incarnation(1)));
        report(3, log(10, 0, 0));
        assertThat(leader()).isEqualTo(NOBODY);

        decide(new Controller.BrokerReady(1, incarnation(1)));
        report(1, log(110, 0, 0));
        assertThat(leader()).isEqualTo(1);
    }

    @ParameterizedTest(name = "its node has served: {0}")
    @ValueSource(booleans = {true, false})
    void aNodeThatEndsWhileItOpensItsLogsHasAMinuteFromThen(boolean served) {
        beginToOpenTheLogOfNode1(served);
        pass(10 * MINUTE_MS, Set.of(incarnation(1)));
        fence(1);

        pass(MINUTE_MS - 1);
        report(3, log(10, 0, 0));
        assertThat(leader()).isEqualTo(NOBODY);

        pass(1);
        report(3, log(10, 0, 0));
        assertThat(leader()).isEqualTo(3);
    }

    @ParameterizedTest(name = "it has restarted {0} times")
    @CsvSource({"2, -1", "3, 3"})
    void aNodeThatKeepsFailingToOpenItsLogsCountsAsAbsent(int restarts, int elected) {
        beginToOpenTheLogOfNode1(false);
        for (int count = 0; count < restarts; count++) {
            pass(5_000, Set.of(incarnation(1)));
            decide(Clusters.registration(1, UUID.randomUUID(), -1));
        }

        pass(MINUTE_MS, Set.of(incarnation(1)));
        report(3, log(10, 0, 0));

        assertThat(leader()).isEqualTo(elected);
    }

    @Test
    void aStartThatHasOpenedTheLogIsNoFailedAttempt() {
        beginToOpenTheLogOfNode1(false);
        for (int count = 0; count < 3; count++) {
            pass(5_000, Set.of(incarnation(1)));
            report(1, log(110, 0, 0));
            decide(Clusters.registration(1, UUID.randomUUID(), -1));
        }

        pass(MINUTE_MS, Set.of(incarnation(1)));
        report(3, log(10, 0, 0));

        assertThat(leader()).isEqualTo(NOBODY);
    }

    @Test
    void aTopicWithUncleanElectionsWaitsOnlyAMinuteForAReport() {
        decisions = controller(true);
        restart(1, 2);
        fence(3);
        report(2, log(10, 0, 0));

        pass(MINUTE_MS);
        report(2, log(10, 0, 0));

        assertThat(leader()).isNotEqualTo(NOBODY);
    }

    /** The other two have reported ten records. */
    private void beginToOpenTheLogOfNode1(boolean serves) {
        fence(1, 2, 3);
        decide(Clusters.registration(1, UUID.randomUUID(), -1));
        if (serves) {
            decide(new Controller.BrokerReady(1, incarnation(1)));
        }
        restart(2, 3);
        report(2, log(10, 0, 0));
        report(3, log(10, 0, 0));
    }

    @Test
    void aLastLeaderThatCannotOpenItsLogIsElectedOnceItCan() {
        restart(1, 2, 3);
        report(1, log(10, 0, 0));
        report(2, log(10, 0, 0));
        report(3, Optional.empty());
        assertThat(leader()).isEqualTo(NOBODY);

        report(3, log(20, 0, 0));
        assertThat(leader()).isEqualTo(3);
    }

    @Test
    void theReportOfAnEarlierProcessDoesNotCount() {
        restart(1, 2, 3);
        report(1, log(3_000, 0, 0));
        fence(1);
        restart(1);
        report(2, log(10, 0, 0));
        report(3, log(10, 0, 0));

        assertThat(leader()).isEqualTo(NOBODY);
    }

    @Test
    void anOperatorsElectionIsRefusedWhileAReplicaIsOpeningItsLogs() {
        fence(2, 1, 3);
        restart(2);
        report(2, log(1_000, 0, 0));
        decide(Clusters.registration(1, UUID.randomUUID(), -1));
        decide(new Controller.Tend(nowMs, Map.of(), Set.of(incarnation(1))));

        electUncleanly();
        assertThat(leader()).isEqualTo(NOBODY);

        // The operator has stopped it.
        pass(0);
        electUncleanly();
        assertThat(leader()).isEqualTo(2);
    }

    @Test
    void anOperatorsElectionWaitsForTheReportOfAStalledNode() {
        fence(2, 1, 3);
        restart(1, 2);
        report(2, log(1_000, 0, 0));
        StallReport stall = new StallReport(StallReport.Disks.SOME, List.of(), List.of());
        decide(new KnownStalls(nowMs, 7_500, Map.of(incarnation(1), stall)));

        electUncleanly();
        assertThat(leader()).isEqualTo(NOBODY);

        report(1, log(2_000, 0, 0));
        electUncleanly();
        assertThat(leader()).isEqualTo(1);
    }

    @Test
    void anUncleanElectionBySettingWaitsOnlyForTheReplicasThatAreThere() {
        decisions = controller(true);
        restart(1, 2);
        fence(3);
        report(2, log(1_000, 0, 0));
        assertThat(leader()).isEqualTo(NOBODY);

        report(1, log(2_000, 0, 0));

        assertThat(leader()).isEqualTo(1);
    }
}
