package io.ottla.tier.store;

/** Who goes first while the store throttles, the most urgent first. */
public enum Priority {
    REBUILD,
    READ,
    UPLOAD,
    READ_AHEAD,
    /** Checks, restores and the saved state. */
    OPERATOR,
    DELETION
}
