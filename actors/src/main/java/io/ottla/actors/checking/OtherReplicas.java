package io.ottla.actors.checking;

import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicIdPartition;

/** Reads committed records from the replicas on other nodes, leaders or not. Thread-safe. */
@FunctionalInterface
public interface OtherReplicas {
    /** Of a node that is alone. */
    OtherReplicas NONE = (node, partition, offset) -> CompletableFuture.completedFuture(ByteBuffer.allocate(0));

    /** Batches from the one that holds this offset on, in a buffer that the caller may keep. Empty if the node does not serve it now. */
    CompletionStage<ByteBuffer> read(int node, TopicIdPartition partition, long offset);
}
