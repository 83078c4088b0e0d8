package io.ottla.actors.partition;

import io.ottla.actors.health.WorkWatch;
import io.ottla.storage.FlushTicket;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.partition.PartitionLog;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The fsyncs of a replica's log. An fsync runs on another thread, so the replica goes on appending meanwhile. One fsync covers everything
 * that was appended before it began (safety rule R5).
 */
final class Flushes {
    private final Replica replica;
    private final PartitionLog log;
    private boolean forcing;

    /** Whether an fsync of the whole log is demanded and has not begun. {@code forcingOnDemand} is set while that fsync runs. */
    private boolean demanded;

    private boolean forcingOnDemand;

    Flushes(Replica replica, PartitionLog log) {
        this.replica = replica;
        this.log = log;
    }

    /** An fsync of this log has ended. */
    record Forced(
            PartitionLog log, FlushTicket ticket, @Nullable Throwable failure) implements Partition.Internal {}

    /** The offset below which records are as durable as the topic requires: fsynced, or else in the page cache. */
    long safeEnd() {
        return areAwaited() ? log.flushedOffset() : log.view().logEndOffset();
    }

    /** Whether all records and the log start are as durable as the topic requires, and no truncation or demand waits for an fsync. */
    boolean isSafe() {
        return safeEnd() >= log.view().logEndOffset()
                && log.safeStart() >= log.view().logStartOffset()
                && !awaitsCut()
                && !demanded
                && !forcingOnDemand;
    }

    /** Demands an fsync of the whole log, whatever the topic requires. {@link #isSafe} is false until it has ended. */
    void demand() {
        demanded = true;
    }

    /** Whether a truncation is not fsynced yet. */
    boolean awaitsCut() {
        return log.hasUnforcedCut();
    }

    private boolean areAwaited() {
        return log.config().isDurable();
    }

    /** Starts an fsync if one is due and none is running. After a failure one is always due, so that an idle log's warning clears too. */
    void startIfDue() {
        long now = replica.nowMs();
        WorkWatch watch = replica.handle().work().flush();
        boolean whole = demanded || watch.isFailing();
        if (forcing || !(whole || log.isFlushDue(now))) {
            return;
        }
        forcing = true;
        forcingOnDemand = demanded;
        demanded = false;
        FlushTicket ticket = watch.step(() -> whole ? log.prepareFlush(now) : log.prepareDueFlush(now));
        LogDirectory directory = replica.home().directory();
        Executor ownThreads = replica.flushes(areAwaited() || awaitsCut());
        Runnable force = () -> force(ticket, watch, directory);
        if (ticket.isWrittenAhead()) {
            // A refused entry must not hold up the one thread that all logs share.
            submit(replica.home().threads().writeAhead(), ticket, directory, () -> {
                if (ticket.needsOwnFsync()) {
                    submit(ownThreads, ticket, directory, force);
                } else {
                    force.run();
                }
            });
        } else {
            submit(ownThreads, ticket, directory, force);
        }
    }

    private void submit(Executor threads, FlushTicket ticket, LogDirectory directory, Runnable job) {
        replica.host().runInBackground(threads, 0, () -> {
            try {
                job.run();
            } catch (RuntimeException | Error failure) {
                report(ticket, directory, failure);
            }
        });
    }

    private void force(FlushTicket ticket, WorkWatch watch, LogDirectory directory) {
        watch.run(ticket::force);
        report(ticket, directory, null);
    }

    private void report(FlushTicket ticket, LogDirectory directory, @Nullable Throwable failure) {
        replica.host().tell(new Forced(log, ticket, failure));
        if (failure != null) {
            // The disk may have failed, so check it even if the replica has moved or closed meanwhile.
            var _ = replica.suspect(directory, failure);
        }
    }

    /**
     * Handles the end of an fsync.
     *
     * @throws StorageException if it failed: any error of an fsync makes the disk unusable (safety rule R7)
     */
    void ended(Forced forced) {
        if (forced.log() != log) {
            // The log was moved to another directory, or failed and was opened again.
            return;
        }
        forcing = false;
        forcingOnDemand = false;
        if (forced.failure() != null) {
            throw new StorageException(replica.handle().id() + ": forcing the log failed", forced.failure());
        }
        log.flushed(forced.ticket());
    }
}
