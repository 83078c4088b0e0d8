package io.ottla.coordinators.transaction.state;

import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a producer with a transactional id starts. It gets a new epoch, which fences the previous producer. That
 * producer's open transaction is aborted first.
 */
final class TransactionStarts {
    private final String id;
    private final TransactionLimits limits;

    /** The last start of a producer that went on with what it had. Who takes over here does not know it, and fences one that asks again. */
    @Nullable
    Restart lastRestart;

    record Restart(TransactionalProducer from, TransactionalProducer to) {}

    TransactionStarts(String id, TransactionLimits limits) {
        this.id = id;
        this.limits = limits;
    }

    Outcome decide(@Nullable StoredTransaction current, TransactionCommand.Init init, Moment now) {
        if (init.timeoutMs() <= 0 || init.timeoutMs() > limits.maxTimeoutMs()) {
            return failed(init, Errors.INVALID_TRANSACTION_TIMEOUT);
        }
        if (current == null) {
            return rotate(init, StoredTransaction.NONE, 0, now);
        }
        if (init.known().filter(known -> isFenced(known, current)).isPresent()) {
            return failed(init, Errors.PRODUCER_FENCED);
        }
        if (current.phase().isEnding()) {
            return failed(init, Errors.CONCURRENT_TRANSACTIONS);
        }
        if (current.phase() == TransactionPhase.ONGOING) {
            return abortFirst(current, init, now);
        }
        if (isRetry(init.known(), current)) {
            return Outcome.answer(init.reply(), InitResult.of(current.producerId(), current.epoch()));
        }
        if (current.isExhausted()) {
            return rotate(init, current.producerId(), 0, now);
        }
        // Flink aborts what a job has left open until it meets epoch 0, which it takes for an id that was never used.
        return current.producerId() < init.firstSafeId()
                ? rotate(init, current.producerId(), 1, now)
                : bump(current, init, now);
    }

    /** Whether a producer that goes on with what it had is not the newest any more. */
    private boolean isFenced(TransactionalProducer known, StoredTransaction current) {
        boolean newest = known.id() == current.producerId() && known.epoch() == current.epoch();
        return !newest && !hasEnded(known, current) && !hasRestarted(known, current);
    }

    private static boolean isOneBehind(TransactionalProducer known, StoredTransaction current) {
        boolean sameId = known.id() == current.producerId() && known.epoch() == current.epoch() - 1;
        boolean formerId = known.id() == current.previousProducerId()
                && known.epoch() >= StoredTransaction.LAST_EPOCH
                && current.epoch() == 0;
        return sameId || formerId;
    }

    /**
     * An end of version 2 leaves its producer one epoch behind, be it the coordinator that decided it. Any other new epoch is a fence: that
     * of version 1 after an abort for lateness, and that of another producer's start.
     */
    private static boolean hasEnded(TransactionalProducer known, StoredTransaction current) {
        return isOneBehind(known, current) && current.bumpsEpoch() && current.phase() != TransactionPhase.ONGOING;
    }

    /** Whether the newest start was this producer's own, and its answer was lost. */
    private boolean hasRestarted(TransactionalProducer known, StoredTransaction current) {
        TransactionalProducer newest = new TransactionalProducer(current.producerId(), current.epoch());
        return current.phase() == TransactionPhase.EMPTY && new Restart(known, newest).equals(lastRestart);
    }

    private static boolean isRetry(Optional<TransactionalProducer> known, StoredTransaction current) {
        return known.filter(had -> had.id() != current.producerId() || had.epoch() != current.epoch())
                .isPresent();
    }

    private Outcome abortFirst(StoredTransaction current, TransactionCommand.Init init, Moment now) {
        Outcome abort = new TransactionEnds(id).abort(current, now);
        return abort.and(failed(init, Errors.CONCURRENT_TRANSACTIONS));
    }

    private Outcome bump(StoredTransaction current, TransactionCommand.Init init, Moment now) {
        return started(
                init,
                StoredTransaction.started(
                        current.producerId(),
                        current.previousProducerId(),
                        current.epoch() + 1,
                        init.timeoutMs(),
                        now.wallMs()));
    }

    /** Begins with a producer id of its own, or one with epochs left. */
    private Outcome rotate(TransactionCommand.Init init, long previousId, int epoch, Moment now) {
        if (init.freshId().isEmpty()) {
            return Outcome.answer(init.reply(), InitResult.freshIdNeeded());
        }
        long freshId = init.freshId().getAsLong();
        return started(init, StoredTransaction.started(freshId, previousId, epoch, init.timeoutMs(), now.wallMs()));
    }

    private Outcome started(TransactionCommand.Init init, StoredTransaction next) {
        TransactionalProducer newest = new TransactionalProducer(next.producerId(), next.epoch());
        lastRestart = init.known().map(known -> new Restart(known, newest)).orElse(null);
        Outcome.Builder out = new Outcome.Builder();
        out.write(new TransactionRecord.Stored(id, next));
        out.answer(init.reply(), InitResult.of(next.producerId(), next.epoch()), InitResult::failed);
        return out.build();
    }

    private static Outcome failed(TransactionCommand.Init init, Errors error) {
        return Outcome.answer(init.reply(), InitResult.failed(error));
    }
}
