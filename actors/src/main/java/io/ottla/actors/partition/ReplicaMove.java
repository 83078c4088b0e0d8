package io.ottla.actors.partition;

import io.ottla.storage.LogView;
import io.ottla.storage.directory.FutureLog;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.partition.PartitionLog;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves a replica to another log directory (KIP-113). It copies the log while the replica keeps working, and notifies
 * the replica when the copy has caught up. The replica then copies the records appended since and switches over.
 *
 * <pre>
 *   [copy a piece] -- more to copy --> [copy a piece] -- nothing missing --> [force] --> replica: {@link Arrived}
 *        ^                                                                                  |
 *        '------------------------ too much has come in between ------------- {@link #goOn} -'
 * </pre>
 *
 * <p>Steps run on the threads of the {@link MovePace}, one at a time. From {@link Arrived} to {@link #goOn} the copy belongs to the replica.
 */
final class ReplicaMove {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicaMove.class);
    private static final int PIECE_BYTES = 1 << 20;

    private static final int LAST_PIECES = 8;
    private static final long NO_CUT = Long.MAX_VALUE;

    private final Replica replica;
    private final ReplicaLocation target;
    private final MovePace pace;
    private final Function<LogView, FutureLog> begin;
    private final AtomicLong cut = new AtomicLong(NO_CUT);
    private volatile @Nullable FutureLog copy;
    private volatile State state = State.GOING_ON;

    private enum State {
        GOING_ON,
        /** The copy stays for the next start of the node. */
        SUSPENDED,
        /** The copy is to be deleted by the next step. */
        CANCELLED
    }

    /**
     * Creates a move, which starts with {@link #goOn}.
     *
     * @param begin makes the copy; run on a thread of the pace
     */
    ReplicaMove(Replica replica, ReplicaLocation target, MovePace pace, Function<LogView, FutureLog> begin) {
        this.replica = replica;
        this.target = target;
        this.pace = pace;
        this.begin = begin;
    }

    /** The copy has caught up with a recent view of the log, and is fsynced. */
    record Arrived(ReplicaMove move, FutureLog copy) implements Partition.Internal {}

    /** The move has ended, because the log cannot be read at this offset. */
    record Failed(ReplicaMove move, long offset) implements Partition.Internal {}

    ReplicaLocation target() {
        return target;
    }

    /** What is copied so far; null before the copy has begun. Any thread. */
    @Nullable
    LogView copied() {
        FutureLog begun = copy;
        return begun == null ? null : begun.view();
    }

    /** Schedules the next step of copying. */
    void goOn() {
        pace.next(this::step);
    }

    /**
     * Records that the log was truncated to this offset. Call it after the truncation and before the next append. A read that overlaps the
     * truncation detects it by itself.
     */
    void cutTo(long endOffset) {
        cut.accumulateAndGet(endOffset, Math::min);
    }

    /** Stops copying. The copy is kept for the next start of the node, unless the move is already cancelled. */
    void suspend() {
        if (state == State.GOING_ON) {
            state = State.SUSPENDED;
        }
    }

    /** Stops copying. The next step deletes the copy. */
    void cancel() {
        state = State.CANCELLED;
    }

    /** Whether it has failed, or was given up. */
    boolean isOver() {
        return state != State.GOING_ON;
    }

    /**
     * Copies the records appended since {@link Arrived}, and makes the copy the replica's log. Returns empty if too many were appended, so
     * that the move must {@link #goOn}, or if the move {@link #isOver}. Runs on the replica's thread, which owns the copy meanwhile.
     */
    Optional<PartitionLog> arrive(FutureLog arrived, PartitionLog log) {
        LogView source = log.view();
        LogDirectory from = replica.home().directory();
        try {
            follow(arrived, source);
        } catch (StorageException failure) {
            targetFailed(failure);
            return Optional.empty();
        }
        for (int pieces = 0; pieces < LAST_PIECES && !arrived.hasAllOf(source); pieces++) {
            Optional<ByteBuffer> batches = arrived.read(source, PIECE_BYTES);
            if (batches.isEmpty() || !tryAppend(arrived, batches.get())) {
                return Optional.empty();
            }
        }
        return arrived.hasAllOf(source) ? promote(arrived, log, from) : Optional.empty();
    }

    private boolean tryAppend(FutureLog arrived, ByteBuffer batches) {
        try {
            return arrived.append(batches, replica.nowMs()) > 0;
        } catch (StorageException failure) {
            targetFailed(failure);
            return false;
        }
    }

    private Optional<PartitionLog> promote(FutureLog arrived, PartitionLog log, LogDirectory from) {
        long number = from.futures().numberAbove(log, replica.nowMs());
        try {
            return Optional.of(target.directory().futures().promote(arrived, log, from, number, replica.nowMs()));
        } catch (StorageException failure) {
            targetFailed(failure);
            from.futures().outlive(log, target.directory(), number);
            return Optional.empty();
        }
    }

    /**
     * Ends the move after a failure in the target directory; the replica stays where it is. A damaged copy is deleted. A copy on a failed
     * disk is left for the next start.
     */
    void targetFailed(StorageException failure) {
        LOG.error(
                "{}: cannot be moved to {}",
                replica.handle().id(),
                target.directory().path(),
                failure);
        if (replica.suspect(target.directory(), failure)) {
            state = State.SUSPENDED;
        } else {
            state = State.CANCELLED;
            pace.next(this::step);
        }
        replica.handle().tell(new Partition.FailDisk(target.directory(), failure));
    }

    private void step() {
        PartitionView view = replica.handle().view();
        FutureLog begun = copy;
        if (state == State.CANCELLED) {
            discard(begun);
        } else if (state == State.GOING_ON) {
            if (view == null) {
                pace.later(this::step);
            } else {
                copyPiece(begun, view.log());
            }
        }
    }

    private void copyPiece(@Nullable FutureLog begun, LogView source) {
        FutureLog to;
        try {
            to = begun == null ? begin.apply(source) : begun;
            copy = to;
            follow(to, source);
            if (to.hasAllOf(source)) {
                to.flush(replica.nowMs());
                replica.handle().tell(new Arrived(this, to));
                return;
            }
        } catch (StorageException failure) {
            targetFailed(failure);
            return;
        }
        try {
            Optional<ByteBuffer> batches = to.read(source, PIECE_BYTES);
            if (batches.isPresent()) {
                append(to, batches.get());
            } else {
                pace.later(this::step);
            }
        } catch (StorageException failure) {
            sourceFailed(Math.max(to.view().logEndOffset(), source.localStartOffset()), failure);
        }
    }

    /** The replica stays where it is, so that its log can be checked and repaired (safety rule R11). */
    private void sourceFailed(long offset, StorageException failure) {
        LOG.error(
                "{}: cannot be moved to {}, because its log cannot be read; move it again once it is repaired",
                replica.handle().id(),
                target.directory().path(),
                failure);
        var _ = replica.suspect(replica.home().directory(), failure);
        state = State.CANCELLED;
        pace.next(this::step);
        replica.handle().tell(new Failed(this, offset));
    }

    private void append(FutureLog to, ByteBuffer batches) {
        int copied;
        try {
            copied = to.append(batches, replica.nowMs());
        } catch (StorageException failure) {
            targetFailed(failure);
            return;
        }
        pace.moved(copied);
        if (copied == 0) {
            // The target disk is full, or the log was truncated. The next step looks again.
            pace.later(this::step);
        } else {
            pace.next(this::step);
        }
    }

    private void follow(FutureLog to, LogView source) {
        long cutAt = cut.getAndSet(NO_CUT);
        to.cutTo(cutAt);
        to.follow(source);
    }

    private void discard(@Nullable FutureLog begun) {
        if (begun == null) {
            return;
        }
        copy = null;
        try {
            target.directory().futures().discard(begun).run();
        } catch (StorageException failure) {
            targetFailed(failure);
        }
    }
}
