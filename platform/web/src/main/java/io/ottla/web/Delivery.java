package io.ottla.web;

import akka.stream.javadsl.Source;
import akka.util.ByteString;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/**
 * What the connection shows about whether a response reached its client. HTTP has no acknowledgement, so
 * {@link State#SENT} only means that nothing speaks against it. Thread-safe.
 */
public final class Delivery {
    private static final long SETTLE_TIMEOUT_MS = 2_000;

    private final BooleanSupplier clientGone;
    private final CompletableFuture<State> written = new CompletableFuture<>();
    /** Completes when the connection has ended or carries another request. No reset counts after that. */
    private final CompletableFuture<Boolean> settled = new CompletableFuture<>();

    private volatile boolean reset;

    /** The outcome of a response. */
    public enum State {
        /** The client was connected when the last byte was written. */
        SENT,
        /** Everything was written, but then the client reset the connection, as it does when it leaves bytes unread. */
        RESET,
        /** The client left, or the response failed or stalled, before the last byte. */
        LOST
    }

    Delivery(BooleanSupplier clientGone) {
        this.clientGone = clientGone;
    }

    /** Whether the client has closed its connection. */
    public boolean isClientGone() {
        return clientGone.getAsBoolean();
    }

    /** Whether a response that should still be running has failed or has lost its client. */
    public boolean isBroken() {
        return written.getNow(State.SENT) == State.LOST || isClientGone();
    }

    /** Completes when the response no longer occupies memory. */
    public CompletionStage<?> finished() {
        return written;
    }

    /** The outcome. A response that is still being written gets two more seconds, and then counts as lost. */
    public CompletionStage<State> outcome() {
        if (!written.isDone() && isClientGone()) {
            lost();
        }
        return written.copy()
                .completeOnTimeout(State.LOST, SETTLE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .thenCompose(state -> state == State.SENT ? sentOrReset() : CompletableFuture.completedFuture(state));
    }

    /** A reset reaches the socket before Akka reports it, and a call on another connection can come in between. */
    private CompletionStage<State> sentOrReset() {
        CompletableFuture<Boolean> known = settled.isDone() || !isClientGone()
                ? CompletableFuture.completedFuture(true)
                : settled.copy().completeOnTimeout(true, SETTLE_TIMEOUT_MS, TimeUnit.MILLISECONDS);
        return known.thenApply(done -> reset ? State.RESET : State.SENT);
    }

    void settle() {
        settled.complete(true);
    }

    /** Tracks a response of unknown length. The server does this for entities; routes do it for WebSocket messages. */
    public <T, M> Source<T, M> track(Source<T, M> response) {
        return lostUnlessSent(response.concatLazy(Source.lazySource(() -> {
            sent();
            return Source.<T>empty();
        })));
    }

    /** Looks at the client before the last piece, because a client may close as soon as it has that piece. */
    <M> Source<ByteString, M> track(Source<ByteString, M> response, long length) {
        AtomicLong left = new AtomicLong(length);
        return lostUnlessSent(response.map(piece -> {
            if (left.addAndGet(-piece.size()) <= 0) {
                sent();
            }
            return piece;
        }));
    }

    void sent() {
        written.complete(isClientGone() ? State.LOST : State.SENT);
    }

    void lost() {
        written.complete(State.LOST);
    }

    void connectionReset() {
        reset = true;
        lost();
    }

    private <T, M> Source<T, M> lostUnlessSent(Source<T, M> response) {
        return response.watchTermination((value, ended) -> {
            AkkaStages.inPlace(ended).whenComplete((done, failure) -> lost());
            return value;
        });
    }
}
