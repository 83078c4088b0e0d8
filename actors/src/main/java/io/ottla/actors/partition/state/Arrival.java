package io.ottla.actors.partition.state;

/**
 * Decides when a replica that a reassignment adds must fsync its log. When it joins the ISR, the reassignment ends and the old replica is
 * deleted. The old replica may have had the records on disk for months, so the new one must have them on disk too (safety rule R5).
 *
 * <p>An instance is valid for one leader. It asks for no fsync while the new replica is behind, and for few afterwards: a follower that
 * waited for its disk before every fetch might never reach a busy leader's high watermark.
 */
public final class Arrival {
    /** After an fsync at the leader's high watermark, none is needed for this long: any replica may have records that new unflushed. */
    static final long FRESH_MS = 1_000;

    private static final long UNTOLD = -1;

    private long watermark = UNTOLD;
    private boolean waits;
    private boolean forcedUntold;
    private long freshUntilMs = Long.MIN_VALUE;

    /** Records the high watermark from the leader's fetch response. */
    public void told(long highWatermark) {
        watermark = Math.max(watermark, highWatermark);
    }

    /** Whether an fsync must begin now. It must end before the replica fetches from this offset. */
    public boolean beginsForce(long endOffset, long nowMs) {
        boolean begins =
                !waits && (watermark == UNTOLD ? !forcedUntold : endOffset >= watermark && nowMs >= freshUntilMs);
        waits |= begins;
        return begins;
    }

    /** Records that the replica fetches, which implies that a requested fsync has ended. */
    public void fetches(long nowMs) {
        if (waits && watermark == UNTOLD) {
            forcedUntold = true;
        } else if (waits) {
            freshUntilMs = nowMs + FRESH_MS;
        }
        waits = false;
    }
}
