package io.ottla.actors.partition.readers;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicIdPartition;

/** The jobs of queues that the default retention must not remove (safety rule S2). Another module implements it. Any thread. */
public interface UnfinishedJobs {
    /** A node without queues. */
    UnfinishedJobs NONE = new UnfinishedJobs() {
        @Override
        public CompletionStage<?> refresh() {
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public long keptFrom(TopicIdPartition partition) {
            return Long.MAX_VALUE;
        }
    };

    /** Finds out where the queues stand. It completes normally within seconds, also without an answer. */
    CompletionStage<?> refresh();

    /** The offset from which no record expires by its age; {@link Long#MAX_VALUE} if all may. */
    long keptFrom(TopicIdPartition partition);
}
