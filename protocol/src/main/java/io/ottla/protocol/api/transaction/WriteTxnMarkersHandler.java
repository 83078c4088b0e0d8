package io.ottla.protocol.api.transaction;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.transaction.MarkerAttempt;
import io.ottla.coordinators.transaction.TransactionMarkers;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.outbound.MarkerTags;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarker;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerPartitionResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerResult;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData.WritableTxnMarkerTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** WriteTxnMarkers: ends transactions in partitions of this node, for coordinators elsewhere and for operators (KIP-664). */
final class WriteTxnMarkersHandler implements ApiHandler<WriteTxnMarkersRequestData, WriteTxnMarkersResponseData> {
    /** From this version of transactions on a marker carries the epoch after that of the records (KIP-890). */
    private static final int NEXT_EPOCH_SINCE = 2;

    private final Broker broker;

    WriteTxnMarkersHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.WRITE_TXN_MARKERS, 1, 2);
    }

    @Override
    public void handle(
            RequestContext context, WriteTxnMarkersRequestData request, Reply<WriteTxnMarkersResponseData> reply) {
        boolean allowed = access(broker, context).allowsAsAlternative(Operation.CLUSTER_ACTION, Resource.CLUSTER)
                || access(broker, context).allows(Operation.ALTER, Resource.CLUSTER);
        WriteTxnMarkersResponseData response = new WriteTxnMarkersResponseData();
        PendingMarkers pending = new PendingMarkers(() -> reply.complete(response));
        for (WritableTxnMarker marker : request.markers()) {
            WritableTxnMarkerResult result = new WritableTxnMarkerResult().setProducerId(marker.producerId());
            response.markers().add(result);
            marker.topics().forEach(topic -> result.topics().add(write(marker, topic, allowed, pending)));
        }
        pending.allAdded((task, delayMs) -> context.connection().schedule(task, delayMs));
    }

    private WritableTxnMarkerTopicResult write(
            WritableTxnMarker marker, WritableTxnMarkerTopic topic, boolean allowed, PendingMarkers pending) {
        WritableTxnMarkerTopicResult answer = new WritableTxnMarkerTopicResult().setName(topic.name());
        TransactionEnd end = new TransactionEnd(
                new TransactionalProducer(marker.producerId(), marker.producerEpoch()),
                marker.coordinatorEpoch(),
                marker.transactionResult(),
                marker.transactionVersion() >= NEXT_EPOCH_SINCE);
        TransactionMarkers markers = broker.transactions().markers();
        for (int index : topic.partitionIndexes()) {
            Optional<MarkerAttempt> attempt =
                    MarkerTags.of(topic, answer.partitions().size());
            WritableTxnMarkerPartitionResult result = new WritableTxnMarkerPartitionResult().setPartitionIndex(index);
            answer.partitions().add(result);
            Reply<Errors> written = pending.add(result);
            TopicPartition partition = new TopicPartition(topic.name(), index);
            if (!allowed) {
                written.complete(Errors.CLUSTER_AUTHORIZATION_FAILED);
            } else if (attempt.isPresent()) {
                markers.write(partition, end, attempt.get(), written);
            } else {
                markers.write(partition, end, written);
            }
        }
        return answer;
    }
}
