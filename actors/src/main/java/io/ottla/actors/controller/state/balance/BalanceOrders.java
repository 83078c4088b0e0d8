package io.ottla.actors.controller.state.balance;

import io.ottla.actors.metadata.MetadataImage;
import java.util.List;

/**
 * The changes that a round of the balancer asks the metadata writer to make.
 *
 * @param basis the metadata that the round saw; the writer refuses what no longer fits
 * @param repairs the steps of healing and of decommissions
 * @param start moves of replicas and of leaders
 * @param cancel the target replicas of the reassignments to cancel
 * @param run the state of the run after this round
 * @param electsLeaders whether a new preferred leader is also elected at once
 */
public record BalanceOrders(
        MetadataImage basis,
        List<HealingStep> repairs,
        List<Move> start,
        List<ReplicaKey> cancel,
        BalanceRun run,
        boolean electsLeaders) {
    /** Whether there is nothing to write. */
    public boolean isEmpty() {
        return repairs.isEmpty() && start.isEmpty() && cancel.isEmpty() && run.equals(BalanceRun.of(basis));
    }
}
