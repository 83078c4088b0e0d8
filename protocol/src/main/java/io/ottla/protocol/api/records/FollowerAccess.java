package io.ottla.protocol.api.records;

import io.ottla.actors.access.Caller;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.Endpoints;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.protocol.Broker;
import java.util.Optional;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.apache.kafka.common.requests.FetchResponse;

/** Decides who may fetch as a replica. Such a fetch acknowledges records, so a forged one could lose data. */
final class FollowerAccess {
    private FollowerAccess() {}

    /** A node may fetch only as itself. Others need CLUSTER_ACTION, and cannot stand in for a node that logs in. */
    static boolean allows(Broker broker, Caller caller, int replicaId) {
        if (caller.node()) {
            return caller.principal().getName().equals(Integer.toString(replicaId));
        }
        MetadataImage image = broker.metadata().image();
        return broker.authorizer().allowsAudited(caller, Operation.CLUSTER_ACTION, Resource.CLUSTER, ApiKeys.FETCH.name)
                && !(isSecured(image, broker.nodeId()) && isSecured(image, replicaId));
    }

    /** The response to a denied fetch: TOPIC_AUTHORIZATION_FAILED for each partition that it names. */
    static FetchResponseData denied(FetchRequestData request) {
        FetchResponseData response = new FetchResponseData();
        if (!new FetchMetadata(request.sessionId(), request.sessionEpoch()).isFull()) {
            // An incremental fetch may name no partition. This error makes the follower send a full one.
            return response.setErrorCode(Errors.FETCH_SESSION_ID_NOT_FOUND.code());
        }
        for (FetchRequestData.FetchTopic topic : request.topics()) {
            response.responses()
                    .add(new FetchResponseData.FetchableTopicResponse()
                            .setTopic(topic.topic())
                            .setTopicId(topic.topicId())
                            .setPartitions(topic.partitions().stream()
                                    .map(one -> FetchResponse.partitionResponse(
                                            one.partition(), Errors.TOPIC_AUTHORIZATION_FAILED))
                                    .toList()));
        }
        return response;
    }

    private static boolean isSecured(MetadataImage image, int nodeId) {
        return Optional.ofNullable(image.brokers().get(nodeId))
                .flatMap(BrokerImage::endpoints)
                .filter(endpoints -> endpoints.byListener().containsKey(Endpoints.INTERNAL))
                .isPresent();
    }
}
