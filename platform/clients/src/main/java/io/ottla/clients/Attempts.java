package io.ottla.clients;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * An admin call that begins with short attempts. The client asks the leader or coordinator that it found first until the call fails, also
 * if that broker hangs and has been replaced. Thread-safe.
 *
 * @param <R> the client's result, which may have several parts
 */
public final class Attempts<R> {
    private final int shortAttempts;
    private final int shortMs;
    private final Call<R> call;
    private final List<R> made = new ArrayList<>();

    /** Makes one attempt. */
    public interface Call<R> {
        /** The time-out is null for the last attempt, which has the client's own. */
        R make(@Nullable Integer timeoutMs);
    }

    /** Makes no attempt yet. */
    public Attempts(int shortAttempts, int shortMs, Call<R> call) {
        this.shortAttempts = shortAttempts;
        this.shortMs = shortMs;
        this.call = call;
    }

    /** One part of the result, from the first attempt in which it does not time out. All parts share the attempts. */
    public <T> CompletableFuture<T> of(Function<R, CompletionStage<T>> part) {
        return from(0, part);
    }

    private <T> CompletableFuture<T> from(int number, Function<R, CompletionStage<T>> part) {
        return part.apply(attempt(number))
                .exceptionallyCompose(failure -> {
                    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                    return cause instanceof TimeoutException && number < shortAttempts
                            ? from(number + 1, part)
                            : CompletableFuture.failedFuture(failure);
                })
                .toCompletableFuture();
    }

    private synchronized R attempt(int number) {
        if (made.size() == number) {
            made.add(call.make(number < shortAttempts ? Integer.valueOf(shortMs) : null));
        }
        return made.get(number);
    }
}
