package io.ottla.actors.partition;

import io.ottla.limits.retry.Backoff;
import io.ottla.storage.disk.DiskErrors;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state last requested of a replica, restored when its log reopens. It also counts failures, so that a replica that
 * keeps failing stays offline. Owned by the replica's actor.
 */
final class Wanted {
    private static final int MOST_FAILURES = 10;
    private static final Backoff BACKOFF = new Backoff(500, 60_000);
    private static final Backoff REBUILD_BACKOFF = new Backoff(250, 10_000);

    /** After this long without a failure, the failure count and the back-off are reset. */
    private static final long FORGIVEN_AFTER_MS = 3_600_000;

    private PartitionActor.@Nullable Settings settings;
    private Partition.@Nullable Command role;
    private int failures;
    private long pauseMs;
    private long failedAtMs;
    private long rebuildPauseMs;

    /** Remembers the command if it carries settings or a role. */
    void note(Partition.Command command) {
        if (command instanceof Partition.Configure configure) {
            settings = configure.settings();
        } else if (command instanceof Partition.Lead || command instanceof Partition.Follow) {
            role = command;
        }
    }

    void configure(PartitionActor.Settings wanted) {
        settings = wanted;
    }

    /** The settings; empty for a replica that never had a log here. */
    Optional<PartitionActor.Settings> settings() {
        return Optional.ofNullable(settings);
    }

    /** The newest {@link Partition.Lead} or {@link Partition.Follow}. */
    Optional<Partition.Command> role() {
        return Optional.ofNullable(role);
    }

    /** The pause after one more failure to rebuild from tiered storage. */
    long nextRebuildPauseMs() {
        rebuildPauseMs = REBUILD_BACKOFF.nextMs(rebuildPauseMs);
        return rebuildPauseMs;
    }

    void rebuilt() {
        rebuildPauseMs = 0;
    }

    /**
     * Returns the milliseconds to wait before the log is reopened, or a negative number to give up. A full disk and too many
     * open files do not count towards giving up.
     */
    long failed(Throwable cause, long nowMs) {
        if (nowMs - failedAtMs > FORGIVEN_AFTER_MS) {
            failures = 0;
            pauseMs = 0;
        }
        failedAtMs = nowMs;
        if (!DiskErrors.isShortage(cause)) {
            failures++;
        }
        pauseMs = BACKOFF.nextMs(pauseMs);
        return failures > MOST_FAILURES ? -1 : pauseMs;
    }
}
