package io.ottla.clients;

import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Admin calls about a topic that is known to exist. An admin client asks any broker for metadata and does not retry an
 * unknown topic, but a broker can learn of a change after it was acknowledged. These calls retry for 10 seconds, and
 * then give their last result.
 */
public final class ExistingTopic {
    static final Duration RETRY_TIME = Duration.ofSeconds(10);
    private static final long FIRST_BACKOFF_MS = 20;
    private static final long MAX_BACKOFF_MS = 1_000;

    private ExistingTopic() {}

    /** The first description with at least this many partitions. */
    public static CompletionStage<TopicDescription> describe(
            Supplier<CompletionStage<TopicDescription>> describe, int partitions) {
        return retry(describe, topic -> topic.partitions().size() >= partitions, RETRY_TIME);
    }

    /** The end offset of each partition. */
    public static CompletableFuture<Map<TopicPartition, Long>> endOffsets(
            Admin admin, Collection<TopicPartition> partitions, IsolationLevel isolation) {
        return endOffsets(admin, partitions, new ListOffsetsOptions(isolation));
    }

    static CompletableFuture<Map<TopicPartition, Long>> endOffsets(
            Admin admin, Collection<TopicPartition> partitions, ListOffsetsOptions options) {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        partitions.forEach(partition -> latest.put(partition, OffsetSpec.latest()));
        return retry(() -> admin.listOffsets(latest, options).all().toCompletionStage(), found -> true, RETRY_TIME)
                .thenApply(found -> {
                    Map<TopicPartition, Long> ends = new HashMap<>();
                    found.forEach((partition, end) -> ends.put(partition, end.offset()));
                    return ends;
                })
                .toCompletableFuture();
    }

    static <T> CompletionStage<T> retry(Supplier<CompletionStage<T>> call, Predicate<T> isCurrent, Duration time) {
        return retryUntil(
                call, isCurrent, System.nanoTime() + time.toNanos(), new RetryPauses(FIRST_BACKOFF_MS, MAX_BACKOFF_MS));
    }

    private static <T> CompletionStage<T> retryUntil(
            Supplier<CompletionStage<T>> call, Predicate<T> isCurrent, long deadlineNanos, RetryPauses backoff) {
        CompletionStage<T> result = call.get();
        return result.handle((value, failure) -> failure == null ? !isCurrent.test(value) : isUnknownTopic(failure))
                .thenCompose(stale -> stale && System.nanoTime() - deadlineNanos < 0
                        ? CompletableFuture.completedFuture(backoff)
                                .thenComposeAsync(
                                        next -> retryUntil(call, isCurrent, deadlineNanos, next),
                                        CompletableFuture.delayedExecutor(backoff.nextMs(), TimeUnit.MILLISECONDS))
                        : result);
    }

    private static boolean isUnknownTopic(Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        return cause instanceof UnknownTopicOrPartitionException;
    }
}
