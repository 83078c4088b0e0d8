package io.ottla.protocol.outbound;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.message.AddPartitionsToTxnResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Recognises the responses by which a node says that it is not the one to ask. Other errors show that the right node was reached. */
final class RoutingErrors {
    private static final Set<Errors> ROUTING =
            Set.of(Errors.NOT_LEADER_OR_FOLLOWER, Errors.NOT_COORDINATOR, Errors.UNKNOWN_TOPIC_OR_PARTITION);

    private RoutingErrors() {}

    /** The first error, if every partition in the response has a routing error. */
    static Optional<Errors> ofAll(ApiMessage response) {
        List<Errors> errors = codes(response).map(Errors::forCode).toList();
        return ROUTING.containsAll(errors) ? errors.stream().findFirst() : Optional.empty();
    }

    private static Stream<Short> codes(ApiMessage response) {
        return switch (response) {
            case WriteTxnMarkersResponseData markers ->
                markers.markers().stream()
                        .flatMap(marker -> marker.topics().stream())
                        .flatMap(topic -> topic.partitions().stream())
                        .map(partition -> partition.errorCode());
            case AddPartitionsToTxnResponseData added ->
                added.resultsByTransaction().stream()
                        .flatMap(transaction -> transaction.topicResults().stream())
                        .flatMap(topic -> topic.resultsByPartition().stream())
                        .map(partition -> partition.partitionErrorCode());
            case ListOffsetsResponseData offsets ->
                offsets.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .map(partition -> partition.errorCode());
            default -> Stream.empty();
        };
    }
}
