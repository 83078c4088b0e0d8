package io.ottla.actors.simulation.links;

/** A safety rule that a simulation breaks on purpose. */
enum BrokenRule {
    NONE,
    L2_APPENDS_A_BATCH_AGAIN,
    L4_APPENDS_ANY_EPOCH,
    L6_COPIES_UNCOMMITTED_RECORDS,
    L9_SKIPS_THE_ABORTS,
    L10_REVERSES_BY_EPOCHS_ALONE,
    COPIES_BEFORE_THE_POLICY_FOLLOWS
}
