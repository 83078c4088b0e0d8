package io.ottla.protocol.outbound;

import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.protocol.outbound.connection.Sockets;
import io.ottla.protocol.outbound.connection.WireCodec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsTopic;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** Reads high watermarks from other nodes with ListOffsets, over one connection to each that opens on demand. Thread-safe. */
public final class RemoteHighWatermarks {
    private static final WireCodec LIST_OFFSETS = new WireCodec(ApiKeys.LIST_OFFSETS, (short) 7);
    private static final int LANE = 0;

    private final NodeRequests nodes;

    /** Connects to no node yet. The connections end with the context's actor system. */
    public RemoteHighWatermarks(OutboundContext context, Sockets sockets) {
        this.nodes = new NodeRequests(context, sockets);
    }

    /** The high watermarks of those partitions that the node leads. Fails if the node is unreachable. */
    public CompletionStage<Map<TopicPartition, Long>> read(int node, Set<TopicPartition> partitions) {
        return read(node, partitions, ListOffsetsRequest.LATEST_TIMESTAMP);
    }

    /** The log start offsets of those partitions that the node leads. Fails if the node is unreachable. */
    CompletionStage<Map<TopicPartition, Long>> logStarts(int node, Set<TopicPartition> partitions) {
        return read(node, partitions, ListOffsetsRequest.EARLIEST_TIMESTAMP);
    }

    private CompletionStage<Map<TopicPartition, Long>> read(int node, Set<TopicPartition> partitions, long timestamp) {
        Map<String, ListOffsetsTopic> topics = new HashMap<>();
        for (TopicPartition partition : partitions) {
            topics.computeIfAbsent(partition.topic(), name -> new ListOffsetsTopic().setName(name))
                    .partitions()
                    .add(new ListOffsetsPartition()
                            .setPartitionIndex(partition.partition())
                            .setTimestamp(timestamp));
        }
        ListOffsetsRequestData request = new ListOffsetsRequestData()
                .setReplicaId(ListOffsetsRequest.CONSUMER_REPLICA_ID)
                .setTopics(List.copyOf(topics.values()));
        return nodes.ask(node, LANE, LIST_OFFSETS, request)
                .thenApply(response -> offsets((ListOffsetsResponseData) response));
    }

    private static Map<TopicPartition, Long> offsets(ListOffsetsResponseData response) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (var topic : response.topics()) {
            for (var partition : topic.partitions()) {
                if (partition.errorCode() == Errors.NONE.code()) {
                    offsets.put(new TopicPartition(topic.name(), partition.partitionIndex()), partition.offset());
                }
            }
        }
        return offsets;
    }
}
