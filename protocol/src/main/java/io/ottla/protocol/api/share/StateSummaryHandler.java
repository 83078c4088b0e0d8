package io.ottla.protocol.api.share;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.outbound.ShareTags;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryResponseData;

/** ReadShareGroupStateSummary. Besides Kafka's question about named states, a node may ask where all groups of some coordinators stand. */
record StateSummaryHandler(
        Broker broker, ApiHandler<ReadShareGroupStateSummaryRequestData, ReadShareGroupStateSummaryResponseData> named)
        implements ApiHandler<ReadShareGroupStateSummaryRequestData, ReadShareGroupStateSummaryResponseData> {
    @Override
    public ApiVersionRange versions() {
        return named.versions();
    }

    @Override
    public void handle(
            RequestContext context,
            ReadShareGroupStateSummaryRequestData request,
            Reply<ReadShareGroupStateSummaryResponseData> reply) {
        Optional<List<Integer>> statePartitions =
                access(broker, context).allows(Operation.CLUSTER_ACTION, Resource.CLUSTER)
                        ? ShareTags.askedForStarts(request)
                        : Optional.empty();
        if (statePartitions.isEmpty()) {
            named.handle(context, request, reply);
            return;
        }
        context.connection().servesCluster();
        var response = new ReadShareGroupStateSummaryResponseData();
        CompletionStage<?> _ = broker.shares()
                .states()
                .startsHere(statePartitions.get())
                .thenAccept(starts -> {
                    starts.ifPresent(found -> ShareTags.putStarts(response, found));
                    reply.complete(response);
                });
    }
}
