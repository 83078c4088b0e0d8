package io.ottla.actors.simulation.balance;

import java.util.function.Supplier;

/** The balancer's rules. Each is an invariant of the simulation, and the simulation can break each to see that it notices. */
enum BalanceRule {
    /** Broken by removing the old replica when the move begins. */
    B1_ADD_BEFORE_REMOVING,
    /** Broken by showing the balancer brokers without racks. */
    B1_RACK_SPREAD_NEVER_FALLS,
    /** Broken by passing old reports off as new. */
    B2_WAIT_FOR_A_CURRENT_VIEW,
    /** Broken by reporting an arriving replica as complete, so that nothing is reserved for it. */
    B3_RESERVE_AT_THE_TARGET,
    /** Broken by not storing pins. */
    B4_LEAVE_THE_OPERATORS_PLACEMENT,
    /** Broken by sending replicas to the fullest broker. */
    B5_EACH_MOVE_IS_PROGRESS,
    /** Broken by telling the balancer that every change was long ago. */
    B6_WAIT_AFTER_A_RESTART,
    /** Broken by dropping the orders to cancel. */
    B7_CANCEL_FOR_A_LOST_TARGET,
    /** Broken by having repairs planned with reports of empty disks. */
    R13_NO_REPAIR_FILLS_A_DISK,
    /** Broken by showing the voters' plan brokers without racks. */
    Q9_SPREAD_OVER_RACKS,
    /** Broken by showing it all brokers as live. */
    Q9_KEEP_A_LIVE_MAJORITY;

    /** Fails with this rule unless the condition holds. */
    void require(boolean holds, Supplier<String> what) {
        if (!holds) {
            throw new Violation(this, what.get());
        }
    }

    /** A rule that did not hold. */
    static final class Violation extends AssertionError {
        private static final long serialVersionUID = 1;

        final BalanceRule rule;

        Violation(BalanceRule rule, String what) {
            super(rule + ": " + what);
            this.rule = rule;
        }
    }
}
