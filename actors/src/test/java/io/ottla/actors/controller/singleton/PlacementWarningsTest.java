package io.ottla.actors.controller.singleton;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.BalanceBoard;
import io.ottla.actors.health.state.Finding;
import io.ottla.balance.BalanceStatus;
import io.ottla.balance.BalanceStatus.Decommission;
import io.ottla.balance.BalanceStatus.Unmet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PlacementWarningsTest {
    @Test
    void onlyWhatWaitsForAnOperatorIsAWarning() {
        List<Unmet> unmet = List.of(new Unmet("repair", "no disk has room"), new Unmet("leaders", "uneven"));
        List<Decommission> decommissions = List.of(
                new Decommission(2, Decommission.MOVING, 4, 9, true, ""),
                new Decommission(3, Decommission.STUCK, 4, 9, false, "add a broker"));
        BalanceBoard board = new BalanceBoard();
        board.show(Optional.of(new BalanceStatus(
                "auto", false, List.of(), null, 0, 0, 0, 0, 0, unmet, List.of(), List.of(), decommissions)));

        List<Finding> found = new ArrayList<>();
        new PlacementWarnings(board).look(0, found::add);

        assertThat(found).extracting(Finding::subject).containsExactly("repairs", "decommission of node 3");
        assertThat(found.toString()).contains("no disk has room", "it is stuck; add a broker");
    }
}
