package io.ottla.web;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Avoids a thread switch in callbacks of Akka's stages. A stage converted from a Scala future runs callbacks on Java's
 * common pool. On two cores that pool has one thread, which any other code in the JVM may block.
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
