package io.ottla.actors.relay;

import io.ottla.actors.relay.state.RelayTimes;

/** What a {@link Relay} needs from its node or from a simulation. Any thread. */
public interface RelayHost {
    RelayStore store();

    RelayTimes times();

    /** An object ends with the batch that reaches this size. */
    int objectBytes();

    /** How many objects the heap has room for, while they are written and again while they are loaded. */
    int objectsAtOnce();

    /** Whether any topic replicates through the store. */
    boolean isWanted();

    /** A clock that does not jump. */
    long uptimeMs();

    /** Runs a step that does not block. */
    void after(long delayMs, Runnable step);

    /** Runs a job that may wait for the store or a disk. No such job waits for another. */
    void runBlocking(Runnable job);
}
