package io.ottla.actors.partition.state;

import io.ottla.limits.retry.Backoff;
import io.ottla.storage.disk.DiskReserve;

/**
 * Decides whether one log directory counts as full. It is full from the first refused write until it has a margin of free space and no
 * write has been refused for a hold time. The hold time doubles when the directory fills again soon: under a quota, or without free inodes,
 * the file system reports space that cannot be used.
 */
public final class DiskRoom {
    private static final Backoff HOLD = new Backoff(2_000, 60_000);
    private static final long FORGIVEN_AFTER_MS = 600_000;

    private boolean full;
    private long refusedMs;
    private long holdMs;

    /** The free space that a full disk of this size needs before it counts as having room again. */
    public static long marginBytes(long totalBytes) {
        return 2 * DiskReserve.bytesOf(totalBytes);
    }

    /** A write was refused for lack of space. Returns whether the directory had room until then. */
    public boolean refused(long nowMs) {
        boolean hadRoom = !full;
        if (hadRoom) {
            holdMs = HOLD.nextMs(nowMs - refusedMs > FORGIVEN_AFTER_MS ? 0 : holdMs);
        }
        full = true;
        refusedMs = nowMs;
        return hadRoom;
    }

    /** The disk was measured. Returns whether it was full and has room from now on. */
    public boolean measured(long usableBytes, long totalBytes, long nowMs) {
        boolean regained = full && usableBytes >= marginBytes(totalBytes) && nowMs - refusedMs >= holdMs;
        full &= !regained;
        return regained;
    }
}
