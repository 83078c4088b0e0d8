package io.ottla.actors.controller.singleton;

import io.ottla.actors.controller.BalanceBoard;
import io.ottla.actors.controller.state.balance.Goal;
import io.ottla.actors.health.WarningSource;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.balance.BalanceStatus;
import java.util.function.Consumer;

/** Warns of repairs and decommissions that wait for an operator. Only the controller's node finds any. */
public record PlacementWarnings(BalanceBoard board) implements WarningSource {
    @Override
    public void look(long nowMs, Consumer<Finding> found) {
        board.status().ifPresent(status -> look(status, found));
    }

    private static void look(BalanceStatus status, Consumer<Finding> found) {
        status.unmet().stream()
                .filter(unmet -> unmet.goal().equals(Goal.REPAIR.label()))
                .forEach(unmet -> found.accept(Finding.of(WarningKind.PLACEMENT, "repairs", unmet.message(), 0)));
        for (BalanceStatus.Decommission one : status.decommissions()) {
            if (!one.state().equals(BalanceStatus.Decommission.MOVING)) {
                String state = one.state().equals(BalanceStatus.Decommission.EMPTY) ? "it is empty; " : "it is stuck; ";
                found.accept(Finding.of(
                        WarningKind.PLACEMENT, "decommission of node " + one.broker(), state + one.message(), 0));
            }
        }
    }
}
