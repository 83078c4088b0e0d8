package io.ottla.http.rest.kafka;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.TimeoutException;

/**
 * The time after which the records of a request are no longer sent. Together with the producer's timeouts it stays below
 * the request timeout of the server, so the client learns the result of every record that was sent.
 *
 * @param nanos on the scale of {@link System#nanoTime}
 */
public record SendDeadline(long nanos) {
    static final Duration TIME = Duration.ofSeconds(15);

    /** The deadline of a request whose body has just arrived. */
    public static SendDeadline fromNow() {
        return new SendDeadline(System.nanoTime() + TIME.toNanos());
    }

    /** Sends a record, or fails with a retriable error if the deadline has passed. */
    public <T> CompletionStage<T> send(Supplier<CompletionStage<T>> record) {
        return System.nanoTime() - nanos < 0
                ? record.get()
                : CompletableFuture.failedFuture(
                        new TimeoutException("The record was not sent, because the topic was busy for "
                                + TIME.toSeconds() + " s; send it again"));
    }
}
