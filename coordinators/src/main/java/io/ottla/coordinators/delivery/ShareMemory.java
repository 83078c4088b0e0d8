package io.ottla.coordinators.delivery;

import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.limits.LimitRefusals;
import io.ottla.limits.RateLimitedLog;
import io.ottla.limits.Shares;
import java.util.Optional;
import org.slf4j.LoggerFactory;

/** Divides a sixteenth of the heap for share partitions and the partitions of share sessions (safety rules X1 and X3). Thread-safe. */
final class ShareMemory {
    /** A share partition with its actor. The user whose session starts it pays for it. */
    static final int PARTITION_BYTES = 4_500;

    /** A partition of a session, with its part of a waiting fetch. */
    static final int ENTRY_BYTES = 400;

    private static final String FULL = "they fill their sixteenth of the heap";

    private final RateLimitedLog refusals =
            RateLimitedLog.onceAMinute(LoggerFactory.getLogger(ShareMemory.class)::warn);
    private final long limitBytes = Runtime.getRuntime().maxMemory() / 16;
    private final Shares shares = new Shares(limitBytes);
    private long usedBytes;

    /** Whether the principal may take this much more. A refusal is logged and counted. */
    synchronized boolean admits(String principal, long bytes) {
        if (bytes == 0 || shares.hasRoom(principal, bytes)) {
            return true;
        }
        LimitRefusals.SHARE_MEMORY.add();
        refusals.warn(
                System.nanoTime(),
                principal + " gets no further share partitions, because " + FULL
                        + ": close unused share consumers, or raise the heap in OTTLA_HEAP_OPTS");
        return false;
    }

    /** The principal holds this much more; less if it is negative. */
    synchronized void add(String principal, long bytes) {
        shares.add(principal, bytes);
        usedBytes += bytes;
    }

    synchronized Optional<Finding> warning() {
        return usedBytes < limitBytes
                ? Optional.empty()
                : Optional.of(Finding.of(
                        WarningKind.MEMORY, "share partitions", FULL + ", so users who have many get no more", 0));
    }
}
