package io.ottla.http.rest.member;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Tells whether the client of a forwarded read has left (safety rule X3). The connection between the nodes stays open then, so a read that
 * waits asks the forwarding node now and then. It never waits for the answer. For one thread.
 */
final class FarClient implements BooleanSupplier {
    private static final long ASK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Supplier<CompletionStage<Boolean>> question;
    private CompletableFuture<Boolean> gone = CompletableFuture.completedFuture(false);
    private long askedNanos = System.nanoTime();

    FarClient(Supplier<CompletionStage<Boolean>> question) {
        this.question = question;
    }

    @Override
    public boolean getAsBoolean() {
        if (!gone.getNow(true) && System.nanoTime() - askedNanos >= ASK_EVERY_NANOS) {
            askedNanos = System.nanoTime();
            gone = question.get().toCompletableFuture();
        }
        return gone.getNow(false);
    }
}
