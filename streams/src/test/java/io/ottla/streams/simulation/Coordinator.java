package io.ottla.streams.simulation;

/** What a simulation needs of a group's coordinator, whichever protocol it has. */
interface Coordinator {
    long SESSION_MS = 3000;
    long STATIC_SESSION_MS = 12_000;

    /** Takes the heartbeats, and expels silent members. */
    void tick();

    /** Throws unless the member may commit. */
    void requireCurrent(String memberId, int generation);

    /** Whether all members run, and have their last assignment. */
    boolean isSettled();
}
