package io.ottla.actors.time;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.function.LongSupplier;

/**
 * The time by which a node lets things expire. It is the node's own, but never much later than that of most nodes, so one wrong clock
 * deletes nothing (safety rule R12). Thread-safe.
 */
public final class ClusterClock extends Clock {
    /** Within this the node goes by its own clock. It covers heartbeats that come late. */
    static final long TOLERANCE_MS = 60_000;

    private static final long UNKNOWN = Long.MIN_VALUE;

    private final Clock own;
    private final Clock forStamps;
    private final LongSupplier steadyMs;

    /** The cluster's time minus {@code steadyMs}, so that a jump of the own clock does not move it. */
    private volatile long originMs = UNKNOWN;

    private volatile long aheadMs;

    /** {@code steadyMs} never jumps. */
    public ClusterClock(Clock own, LongSupplier steadyMs) {
        this.own = own;
        this.steadyMs = steadyMs;
        InstantSource stamps = () -> Instant.ofEpochMilli(stampMs());
        this.forStamps = stamps.withZone(own.getZone());
    }

    /** The node's own clock. */
    public Clock own() {
        return own;
    }

    /** The time for stamps: the node's own, but never much earlier than that of most nodes. An old stamp would expire at once. */
    public Clock forStamps() {
        return forStamps;
    }

    private long stampMs() {
        long origin = originMs;
        return origin == UNKNOWN ? own.millis() : Math.max(own.millis(), origin + steadyMs.getAsLong() - TOLERANCE_MS);
    }

    /** The controller says that this is the time of most nodes. */
    public synchronized void heard(long clusterMs) {
        originMs = clusterMs - steadyMs.getAsLong();
        long differenceMs = own.millis() - clusterMs;
        aheadMs = Math.abs(differenceMs) > (aheadMs == 0 ? TOLERANCE_MS : TOLERANCE_MS / 2) ? differenceMs : 0;
    }

    /** How far the own clock was ahead of the cluster's when that was last heard; negative if behind, and 0 if they agree well enough. */
    public long aheadMs() {
        return aheadMs;
    }

    @Override
    public long millis() {
        long origin = originMs;
        return origin == UNKNOWN ? own.millis() : Math.min(own.millis(), origin + steadyMs.getAsLong() + TOLERANCE_MS);
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    @Override
    public ZoneId getZone() {
        return own.getZone();
    }

    @Override
    public Clock withZone(ZoneId zone) {
        InstantSource time = () -> Instant.ofEpochMilli(millis());
        return time.withZone(zone);
    }
}
