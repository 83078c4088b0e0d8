package io.ottla.actors.node;

import io.ottla.actors.health.WarningSource;
import io.ottla.actors.health.WorkWatch;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.SlowFsyncs;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.DiskWatch;
import io.ottla.storage.disk.Fsyncs;
import io.ottla.storage.disk.Slowness;
import io.ottla.storage.segment.Deletion;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The background jobs of one log directory, and their warnings. The jobs run on the directory's threads and throw what the disk
 * throws. Thread-safe.
 */
final class DirectoryWork implements WarningSource {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryWork.class);
    private static final int MAX_FAILED_DELETIONS = 10_000;

    private final LogDirectory directory;
    private final WorkWatch disk = new WorkWatch();
    private final WorkWatch checkpoints = new WorkWatch();
    private final WorkWatch deletions = new WorkWatch();
    private final WorkWatch unclaimed = new WorkWatch();
    private final BlockingQueue<Deletion> failedDeletions = new LinkedBlockingQueue<>(MAX_FAILED_DELETIONS);

    /** Whether a failed deletion did not fit into the retry queue. Its files and the warning then stay until the next start. */
    private boolean forgotDeletions;

    private final Slowness slowness = new Slowness();
    private volatile @Nullable Finding stall;
    private volatile boolean hangs;
    private final SlowFsyncs slowFsyncs = new SlowFsyncs();
    private volatile @Nullable Finding slowFsync;

    DirectoryWork(LogDirectory directory) {
        this.directory = directory;
    }

    /** The disk has failed; the directory is offline until the node starts again. */
    void diskFailed(Throwable cause) {
        disk.failed(cause);
    }

    /**
     * Returns whether the directory is stalled: a disk call has waited for {@code stallMs}, or calls keep being slow. Call from one thread
     * only.
     */
    boolean findStall(long elapsedMs, long stallMs) {
        Optional<DiskWatch.Waiting> longest = directory.watch().look(elapsedMs);
        Optional<Finding> slow = slowness.look(longest, elapsedMs, stallMs).map(call -> slow(call, stallMs));
        Optional<Finding> hung =
                longest.filter(call -> call.waitedMs() >= stallMs).map(this::stalled);
        hangs = hung.isPresent();
        stall = hung.or(() -> slow).orElse(null);
        return isStalled();
    }

    /** Whether the last look found a stall. */
    boolean isStalled() {
        return stall != null;
    }

    /** Whether the directory is stalled by a call that has not returned, as opposed to slow calls. */
    boolean hangs() {
        return hangs;
    }

    /** Looks at the time of the last fsyncs, and measures some itself where those do not tell. About once a second, by one thread at a time. */
    void timeFsyncs() {
        Fsyncs fsyncs = directory.watch().fsyncs();
        boolean isFirst = slowFsyncs.isUnmeasured();
        if (slowFsyncs.needsProbe(fsyncs.awaited())) {
            directory.timeFsyncs();
        }
        Duration typical = Duration.ofNanos(fsyncs.typicalNanos());
        if (isFirst) {
            LOG.info("{}: an fsync takes {} ms", directory.path(), Math.round(typical.toNanos() / 1e5) / 10.0);
        }
        slowFsync = slowFsyncs.look(typical, fsyncs.awaited())
                ? Finding.of(
                        WarningKind.SLOW_FSYNC,
                        directory.path().toString(),
                        "an fsync takes " + typical.toMillis() + " ms, and each acknowledgement waits for one;"
                                + " use a faster volume, or take load from this one",
                        0)
                : null;
    }

    void checkpoint() {
        directory.strays().forgetRemovedTails();
        boolean written = checkpoints.step(() -> {
            directory.checkpoint();
            return directory.hadRoomForCheckpoints();
        });
        if (written) {
            checkpoints.succeeded();
        } else {
            checkpoints.failed("cannot write the checkpoints: " + WorkWatch.DISK_FULL);
        }
    }

    void deleteUnclaimedSince(long beforeMs) {
        unclaimed.run(() -> directory.strays().deleteOlderThan(beforeMs));
    }

    /** Deletes files that have left a log. If that fails, {@link #retryDeletions} tries again. */
    void delete(Deletion deletion) {
        deletions.began();
        try {
            deletion.run();
        } catch (RuntimeException failure) {
            keep(deletion, failure);
            throw failure;
        } finally {
            deletions.ended();
        }
    }

    /** Whether {@link #retryDeletions} has work. */
    boolean hasFailedDeletions() {
        return !failedDeletions.isEmpty();
    }

    /** Runs the failed deletions again. Only the warning shows a repeated failure: the first one was logged. */
    void retryDeletions() {
        List<Deletion> due = new ArrayList<>();
        failedDeletions.drainTo(due);
        for (Deletion deletion : due) {
            try {
                deletion.run();
            } catch (RuntimeException failure) {
                keep(deletion, failure);
            }
        }
        if (!due.isEmpty()) {
            endWarningIfAllAreDeleted();
        }
    }

    private synchronized void keep(Deletion deletion, RuntimeException failure) {
        if (!failedDeletions.offer(deletion)) {
            forgotDeletions = true;
        }
        deletions.failed(failure);
    }

    private synchronized void endWarningIfAllAreDeleted() {
        if (failedDeletions.isEmpty() && !forgotDeletions) {
            deletions.succeeded();
        }
    }

    @Override
    public void look(long nowMs, Consumer<Finding> found) {
        String path = directory.path().toString();
        disk.finding(WarningKind.LOG_DIRECTORY, path, nowMs).ifPresent(found);
        Optional.ofNullable(stall).ifPresent(found);
        Optional.ofNullable(slowFsync).ifPresent(found);
        checkpoints.finding(WarningKind.FLUSH, path, nowMs).ifPresent(found);
        deletions.finding(WarningKind.RETENTION, path, nowMs).ifPresent(found);
        unclaimed.finding(WarningKind.RETENTION, path, nowMs).ifPresent(found);
        directory.strays().cutTails().forEach(folder -> found.accept(cut(folder)));
    }

    private static Finding cut(Path folder) {
        return Finding.of(
                WarningKind.CUT_RECORDS,
                folder.toString(),
                "a replica has lost or cut records that may have been committed, or the metadata has forgotten their topic; this folder keeps them until ottla.unclaimed.logs.retention.ms has passed",
                0);
    }

    private Finding slow(DiskWatch.Waiting call, long stallMs) {
        return Finding.of(
                WarningKind.STALLED_DIRECTORY,
                directory.path().toString(),
                "the disk is slow: calls keep taking seconds, such as " + call.action() + " " + call.file(),
                stallMs);
    }

    private Finding stalled(DiskWatch.Waiting call) {
        return Finding.of(
                WarningKind.STALLED_DIRECTORY,
                directory.path().toString(),
                call.action() + " " + call.file() + " has not returned for " + call.waitedMs() / 1_000 + " s",
                call.waitedMs());
    }
}
