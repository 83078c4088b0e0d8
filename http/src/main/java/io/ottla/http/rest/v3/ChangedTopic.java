package io.ottla.http.rest.v3;

import io.ottla.http.rest.KafkaFailures;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Describes a topic that was just created or grown. The node that answers may not have the change yet. */
final class ChangedTopic {
    private static final int RETRIES = 200;
    private static final Executor AFTER_BACKOFF = CompletableFuture.delayedExecutor(50, TimeUnit.MILLISECONDS);

    private ChangedTopic() {}

    /** The first description with at least so many partitions, or the last result after about 10 s. */
    static CompletionStage<TopicDescription> await(
            Supplier<CompletionStage<TopicDescription>> describe, int partitions) {
        return await(describe, partitions, RETRIES);
    }

    private static CompletionStage<TopicDescription> await(
            Supplier<CompletionStage<TopicDescription>> describe, int partitions, int retries) {
        CompletionStage<TopicDescription> result = describe.get();
        return result.handle((topic, failure) -> failure == null
                        ? topic.partitions().size() < partitions
                        : KafkaFailures.cause(failure) instanceof UnknownTopicOrPartitionException)
                .thenCompose(stale -> stale && retries > 0
                        ? CompletableFuture.completedFuture(retries - 1)
                                .thenComposeAsync(left -> await(describe, partitions, left), AFTER_BACKOFF)
                        : result);
    }
}
