package io.ottla.web;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Avoids a thread switch in callbacks of Akka's stages. A stage converted from a Scala future runs callbacks on Java's
 * common pool. If that pool has fewer than two threads, as on two cores, each callback starts a new thread, which costs
 * more than the rest of the request.
 */
public final class AkkaStages {
    private AkkaStages() {}

    /** The stage's outcome as an ordinary stage. Its callbacks run on the thread that completes it, and must not block. */
    public static <T> CompletableFuture<T> inPlace(CompletionStage<T> stage) {
        CompletableFuture<T> same = new CompletableFuture<>();
        stage.whenCompleteAsync(
                (value, failure) -> {
                    if (failure == null) {
                        same.complete(value);
                    } else {
                        same.completeExceptionally(failure);
                    }
                },
                Runnable::run);
        return same;
    }
}
