package io.ottla.actors.partition.state;

/**
 * Decides when a replica that a move adds forces its log. Its entry into the ISR ends the move, and the old replica is deleted. That one
 * may have had the records on its disk for months, so the copy must have them there too (safety rule R5).
 *
 * <p>One is good for one leader. It asks for no fsync while the copy is behind, and for few afterwards: a follower that waited for its
 * disk before every fetch might never reach a busy leader's watermark.
 */
public final class Arrival {
    /** What arrives within this time after an fsync at the leader's watermark is as new as the unforced records of any replica. */
    static final long FRESH_MS = 1_000;

    private static final long UNTOLD = -1;

    private long watermark = UNTOLD;
    private boolean waits;
    private boolean forcedUntold;
    private long freshUntilMs = Long.MIN_VALUE;

    /** The leader has answered with its high watermark. */
    public void told(long highWatermark) {
        watermark = Math.max(watermark, highWatermark);
    }

    /** Whether an fsync must begin now, and end before the replica fetches from this offset. */
    public boolean beginsForce(long endOffset, long nowMs) {
        boolean begins =
                !waits && (watermark == UNTOLD ? !forcedUntold : endOffset >= watermark && nowMs >= freshUntilMs);
        waits |= begins;
        return begins;
    }

    /** The replica fetches, so that fsync has ended. */
    public void fetches(long nowMs) {
        if (waits && watermark == UNTOLD) {
            forcedUntold = true;
        } else if (waits) {
            freshUntilMs = nowMs + FRESH_MS;
        }
        waits = false;
    }
}
