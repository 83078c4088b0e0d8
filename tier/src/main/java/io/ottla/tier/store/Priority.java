package io.ottla.tier.store;

/** Who goes first while the store throttles, the most urgent first. */
public enum Priority {
    /** Replication through the store. It waits for no limit and no rate, because it gives way by its fallback. */
    RELAY,
    REBUILD,
    READ,
    UPLOAD,
    READ_AHEAD,
    /** Checks, restores and the saved state. */
    OPERATOR,
    DELETION
}
