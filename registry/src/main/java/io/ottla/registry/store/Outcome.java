package io.ottla.registry.store;

import io.ottla.registry.state.RegistryError;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** The result of a request. */
public sealed interface Outcome<T> {
    /** It was done; a write is in the log and seen by every later request to any registry. */
    record Done<T>(T answer) implements Outcome<T> {}

    /** It was refused, and nothing has changed. */
    record Rejected<T>(RegistryError refusal) implements Outcome<T> {}

    /** The stage of a request that needs no further work. */
    static <T> CompletionStage<Outcome<T>> done(T answer) {
        return CompletableFuture.completedFuture(new Done<>(answer));
    }

    /** Goes on with the answer, or passes the refusal on. */
    default <U> CompletionStage<Outcome<U>> then(Function<T, CompletionStage<Outcome<U>>> next) {
        return switch (this) {
            case Done<T> done -> next.apply(done.answer());
            case Rejected<T> rejected -> CompletableFuture.completedFuture(new Rejected<>(rejected.refusal()));
        };
    }
}
