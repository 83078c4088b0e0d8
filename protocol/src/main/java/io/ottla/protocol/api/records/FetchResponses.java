package io.ottla.protocol.api.records;

import io.ottla.actors.access.Caller;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.fetch.FetchContext;
import io.ottla.protocol.fetch.FetchKey;
import io.ottla.protocol.fetch.PartitionRead;
import io.ottla.protocol.partition.LeaderHints;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.NodeEndpoint;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Builds Kafka's fetch responses from read results. */
final class FetchResponses {
    /** Version 12 has the field of the leader, but Kafka fills it only where it can add the address. */
    private static final int FIRST_WITH_HINTS = 16;

    private final MetadataImage image;
    private final boolean hasHints;
    private final Caller caller;

    FetchResponses(MetadataImage image, RequestContext context) {
        this.caller = context.caller();
        this.image = image;
        this.hasHints = context.version() >= FIRST_WITH_HINTS;
    }

    /** The response that carries this answer. */
    FetchResponseData of(FetchContext.Answer answer) {
        FetchResponseData response =
                new FetchResponseData().setErrorCode(answer.error().code()).setSessionId(answer.sessionId());
        LeaderHints hints = new LeaderHints(image, hasHints);
        FetchableTopicResponse topic = null;
        FetchKey previous = null;
        for (PartitionRead read : answer.partitions()) {
            topic = topicFor(read.key(), previous, topic, response);
            previous = read.key();
            topic.partitions().add(asKafkaHasIt(read.data()));
            hint(read, hints);
        }
        hints.forEachBroker(caller, hinted -> response.nodeEndpoints().add(endpoint(hinted)));
        return response;
    }

    /** An error that the partition itself has told comes without a list of aborted transactions; one about its name with an empty list. */
    private static PartitionData asKafkaHasIt(PartitionData data) {
        return switch (Errors.forCode(data.errorCode())) {
            case NONE, UNKNOWN_TOPIC_ID, UNKNOWN_TOPIC_OR_PARTITION, TOPIC_AUTHORIZATION_FAILED -> data;
            default -> data.setAbortedTransactions(null);
        };
    }

    /** Partitions of one topic that follow each other share its entry. */
    private static FetchableTopicResponse topicFor(
            FetchKey key,
            @Nullable FetchKey previous,
            @Nullable FetchableTopicResponse topic,
            FetchResponseData response) {
        if (topic != null && previous != null && key.sameTopic(previous)) {
            return topic;
        }
        FetchableTopicResponse next =
                new FetchableTopicResponse().setTopic(key.topic()).setTopicId(key.topicId());
        response.responses().add(next);
        return next;
    }

    private static void hint(PartitionRead read, LeaderHints hints) {
        hints.hint(
                        Errors.forCode(read.data().errorCode()),
                        read.topic(),
                        read.key().partition())
                .ifPresent(leader ->
                        read.data().currentLeader().setLeaderId(leader.leader()).setLeaderEpoch(leader.leaderEpoch()));
    }

    private NodeEndpoint endpoint(BrokerImage hinted) {
        NodeAddress address = hinted.address(caller.listener());
        return new NodeEndpoint()
                .setNodeId(hinted.id())
                .setHost(address.host())
                .setPort(address.port())
                .setRack(hinted.rack().orElse(null));
    }
}
