package io.ottla.streams.runtime.restore;

/** Whether a standby has reached the changelog end that it saw first. Before that, it would report old keys as absent. */
final class FirstCatchUp {
    private long end = Long.MAX_VALUE;
    private volatile boolean done;

    /** A lag of {@link LocalTask#UNKNOWN_LAG} or more is unknown. */
    void observe(long position, long lag) {
        if (lag < LocalTask.UNKNOWN_LAG) {
            end = Math.min(end, position + lag);
            done = position >= end;
        }
    }

    boolean done() {
        return done;
    }
}
