package io.ottla.protocol.api.streams;

import io.ottla.actors.access.Operation;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.RequestContext;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateRequestData;
import org.apache.kafka.common.message.StreamsGroupTopologyDescriptionUpdateResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** StreamsGroupTopologyDescriptionUpdate (KIP-1331): refused, as by a Kafka broker without a plugin. No heartbeat asks a member for it. */
final class StreamsTopologyDescriptionHandler
        implements ApiHandler<
                StreamsGroupTopologyDescriptionUpdateRequestData, StreamsGroupTopologyDescriptionUpdateResponseData> {
    private final Broker broker;

    StreamsTopologyDescriptionHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE, 0, 0);
    }

    @Override
    public void handle(
            RequestContext context,
            StreamsGroupTopologyDescriptionUpdateRequestData request,
            Reply<StreamsGroupTopologyDescriptionUpdateResponseData> reply) {
        GroupError refusal = StreamsAccess.refusal(
                        ClusterView.now(broker, access(broker, context)), Operation.READ, request.groupId())
                .orElseGet(
                        () -> GroupError.of(Errors.UNSUPPORTED_VERSION, "Ottla stores no descriptions of processors."));
        reply.complete(new StreamsGroupTopologyDescriptionUpdateResponseData()
                .setErrorCode(refusal.error().code())
                .setErrorMessage(refusal.message().orElse(null)));
    }
}
