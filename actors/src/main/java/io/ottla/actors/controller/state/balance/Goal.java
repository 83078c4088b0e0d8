package io.ottla.actors.controller.state.balance;

import java.util.Locale;

/** What a move is for, the most important first. A move never harms an earlier goal. */
public enum Goal {
    /** Healing: each partition has its replicas, and none is on a broker that leaves. */
    REPAIR,
    /** An operator empties a log directory. */
    DRAIN,
    /** Each partition spans as many racks as it can. */
    RACKS,
    /** No log directory is too full. */
    DISK,
    /** The brokers have the same number of replicas. */
    REPLICAS,
    /** The brokers are preferred leader of the same number of partitions. */
    LEADERS;

    /** The name in metrics, in the plan and in the metadata. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether its moves wait only for their own source and target (safety rule B2). */
    public boolean freesDisk() {
        return this == DRAIN || this == DISK;
    }
}
