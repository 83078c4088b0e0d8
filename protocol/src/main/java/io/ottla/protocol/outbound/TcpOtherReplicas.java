package io.ottla.protocol.outbound;

import io.ottla.actors.checking.OtherReplicas;
import io.ottla.protocol.outbound.connection.WireCodec;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchMetadata;

/** Reads from other replicas as a consumer does, whom followers serve too (KIP-392). So nodes of every version answer. Any thread. */
record TcpOtherReplicas(NodeRequests nodes) implements OtherReplicas {
    private static final WireCodec FETCH = new WireCodec(ApiKeys.FETCH, (short) 13);
    private static final int LANE = 0;
    private static final int MAX_BYTES = 1 << 20;

    /** For the other node's disk. */
    private static final int MAX_WAIT_MS = 2_000;

    @Override
    public CompletionStage<ByteBuffer> read(int node, TopicIdPartition partition, long offset) {
        FetchRequestData.FetchTopic topic = new FetchRequestData.FetchTopic().setTopicId(partition.topicId());
        topic.partitions()
                .add(new FetchRequestData.FetchPartition()
                        .setPartition(partition.partition())
                        .setFetchOffset(offset)
                        .setPartitionMaxBytes(MAX_BYTES));
        FetchRequestData request = new FetchRequestData()
                .setMinBytes(1)
                .setMaxBytes(MAX_BYTES)
                .setMaxWaitMs(MAX_WAIT_MS)
                .setSessionEpoch(FetchMetadata.FINAL_EPOCH)
                .setTopics(List.of(topic));
        return nodes.ask(node, LANE, FETCH, request, TcpOtherReplicas::copy);
    }

    private static ByteBuffer copy(ApiMessage response) {
        for (FetchResponseData.FetchableTopicResponse topic : ((FetchResponseData) response).responses()) {
            for (FetchResponseData.PartitionData partition : topic.partitions()) {
                if (partition.records() instanceof MemoryRecords records) {
                    return ByteBuffer.allocate(records.sizeInBytes())
                            .put(records.buffer())
                            .flip();
                }
            }
        }
        return ByteBuffer.allocate(0);
    }
}
