package io.ottla.parts;

import java.util.Arrays;

/** The state of a mirrored or frozen topic, or of one of its partitions. Brokers and the HTTP API give these names. */
public enum MirrorState {
    MIRRORING,
    PAUSED,
    /** A failover is aborting the open transactions. */
    CLOSING,
    WRITABLE,
    /** The source of a promotion waits for its open transactions. */
    FREEZING,
    READ_ONLY,

    // Why a partition of a mirroring topic does not copy.
    ALIGNING,
    SOURCE_LOST,
    SOURCE_CHANGED,
    FAILED,
    DIVERGED,
    GAP,
    STALE,

    /** A promotion waits for the last records. Only the link's keeper knows this. */
    PROMOTING,
    /** A state that only a newer cluster has. */
    UNKNOWN;

    /** The state of this name, or {@link #UNKNOWN}. */
    public static MirrorState of(String name) {
        return Arrays.stream(values())
                .filter(state -> state.name().equals(name))
                .findFirst()
                .orElse(UNKNOWN);
    }
}
