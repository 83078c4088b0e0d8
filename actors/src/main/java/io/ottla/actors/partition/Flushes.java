package io.ottla.actors.partition;

import io.ottla.actors.health.WorkWatch;
import io.ottla.actors.reply.Stages;
import io.ottla.storage.FlushTicket;
import io.ottla.storage.PartitionLog;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.StorageException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * The fsyncs of a replica's log. An fsync never holds the replica: it goes on appending while one runs on another thread, and one
 * fsync serves everything appended before it began (safety rule R5).
 */
final class Flushes {
    private final Replica replica;
    private final PartitionLog log;
    private boolean forcing;

    /** Whether an fsync of the whole log has yet to begin, and whether the running one is such a one. */
    private boolean demanded;

    private boolean forcingOnDemand;

    Flushes(Replica replica, PartitionLog log) {
        this.replica = replica;
        this.log = log;
    }

    /** An fsync of this log has ended. */
    record Forced(
            PartitionLog log, FlushTicket ticket, @Nullable Throwable failure) implements Partition.Internal {}

    /** Where the records end that are as safe here as the topic asks for: on disk, or in the page cache. */
    long safeEnd() {
        return areAwaited() ? log.flushedOffset() : log.view().logEndOffset();
    }

    /** Whether everything in the log is as safe here as the topic asks for, its start too, and no power failure can undo a cut. */
    boolean isSafe() {
        return safeEnd() >= log.view().logEndOffset()
                && log.safeStart() >= log.view().logStartOffset()
                && !awaitsCut()
                && !demanded
                && !forcingOnDemand;
    }

    /** The log is not safe until all that it has now is forced, whatever the topic asks for. */
    void demand() {
        demanded = true;
    }

    /** Whether a truncation is not forced yet. */
    boolean awaitsCut() {
        return log.hasUnforcedCut();
    }

    private boolean areAwaited() {
        return log.config().isDurable();
    }

    /** Starts an fsync if none is running and one is due. After a failed one the next is always due, so that an idle log loses its warning. */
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
        Executor threads = replica.flushes(ticket, areAwaited() || awaitsCut());
        var unused = CompletableFuture.runAsync(
                        () -> watch.run(ticket::force), job -> replica.host().runInBackground(threads, 0, job))
                .whenComplete(
                        (done, failure) -> report(ticket, directory, failure == null ? null : Stages.unwrap(failure)));
    }

    private void report(FlushTicket ticket, LogDirectory directory, @Nullable Throwable failure) {
        replica.host().tell(new Forced(log, ticket, failure));
        if (failure != null) {
            // Whatever has become of the replica meanwhile, the disk may have failed.
            boolean unused = replica.suspect(directory, failure);
        }
    }

    /**
     * Takes note of an fsync.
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
