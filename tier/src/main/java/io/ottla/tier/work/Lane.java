package io.ottla.tier.work;

/** The kinds of work that wait for the store. Each has its own threads, so that none holds up another. */
public enum Lane {
    /** Checks that the store is the cluster's. */
    BINDING,
    /** Rounds. */
    COPY,
    /** The further pieces of a round. */
    PIECES,
    /** Rounds of the backup. */
    BACKUP,
    /** Reads of a backup for a leader that loads it. */
    LOAD,
    /** Deletions and sweeps. */
    DELETE,
    /** Loads and searches for readers. */
    READ,
    /** The small entries that are loaded ahead of readers. */
    READ_AHEAD,
    /** Handovers for replicas. */
    REBUILD,
    /** Uploads and loads of replication through the store. */
    RELAY,
    /** What an operator asks for. */
    ADMIN
}
