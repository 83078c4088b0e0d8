package io.ottla.protocol.api.share;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.share.state.StateAnswer;
import io.ottla.coordinators.share.state.StateBatch;
import io.ottla.coordinators.share.state.StateRequest;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.Countdown;
import io.ottla.protocol.api.RequestContext;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.InitializeShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateRequestData;
import org.apache.kafka.common.message.ReadShareGroupStateSummaryRequestData;
import org.apache.kafka.common.message.WriteShareGroupStateRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Any of the share coordinator's five APIs, which only nodes call. */
record ShareStateHandler<Q extends ApiMessage, S extends ApiMessage>(
        Broker broker,
        ApiVersionRange versions,
        Function<Q, Stream<StateRequest>> requests,
        Function<List<ShareStateMessages.Answered>, S> response)
        implements ApiHandler<Q, S> {
    /** The five handlers of a node. */
    static List<ApiHandler<?, ?>> all(Broker broker) {
        return List.of(
                new ShareStateHandler<>(
                        broker,
                        ApiVersionRange.of(ApiKeys.INITIALIZE_SHARE_GROUP_STATE, 0, 0),
                        (InitializeShareGroupStateRequestData request) -> ShareStateMessages.requests(request),
                        ShareStateMessages::initialized),
                new ShareStateHandler<>(
                        broker,
                        ApiVersionRange.of(ApiKeys.READ_SHARE_GROUP_STATE, 0, 0),
                        (ReadShareGroupStateRequestData request) -> ShareStateMessages.requests(request),
                        ShareStateMessages::read),
                new ShareStateHandler<>(
                        broker,
                        ApiVersionRange.of(ApiKeys.WRITE_SHARE_GROUP_STATE, 0, 1),
                        (WriteShareGroupStateRequestData request) -> ShareStateMessages.requests(request),
                        ShareStateMessages::written),
                new ShareStateHandler<>(
                        broker,
                        ApiVersionRange.of(ApiKeys.DELETE_SHARE_GROUP_STATE, 0, 0),
                        (DeleteShareGroupStateRequestData request) -> ShareStateMessages.requests(request),
                        ShareStateMessages::deleted),
                new StateSummaryHandler(
                        broker,
                        new ShareStateHandler<>(
                                broker,
                                ApiVersionRange.of(ApiKeys.READ_SHARE_GROUP_STATE_SUMMARY, 0, 1),
                                (ReadShareGroupStateSummaryRequestData request) -> ShareStateMessages.requests(request),
                                ShareStateMessages::summarized)));
    }

    @Override
    public void handle(RequestContext context, Q request, Reply<S> reply) {
        boolean allowed = access(broker, context).allows(Operation.CLUSTER_ACTION, Resource.CLUSTER);
        if (allowed) {
            context.connection().servesCluster();
        }
        List<StateRequest> asked = requests.apply(request).toList();
        ShareStateMessages.Answered[] answers = new ShareStateMessages.Answered[asked.size()];
        Countdown countdown = new Countdown(asked.size(), () -> reply.complete(response.apply(List.of(answers))));
        for (int i = 0; i < answers.length; i++) {
            int index = i;
            StateRequest one = asked.get(index);
            Reply<StateAnswer> note = answer -> {
                answers[index] = new ShareStateMessages.Answered(one.id(), answer);
                countdown.came();
            };
            Errors refusal = allowed ? refusal(one) : Errors.CLUSTER_AUTHORIZATION_FAILED;
            if (refusal == Errors.NONE) {
                broker.shares().states().callHere(one, note);
            } else {
                note.complete(StateAnswer.of(refusal));
            }
        }
    }

    private static Errors refusal(StateRequest request) {
        boolean storable = !(request instanceof StateRequest.Write write)
                || write.state().batches().stream().allMatch(StateBatch::isStorable);
        return storable && ShareAccess.isGroupId(request.id().group()) ? Errors.NONE : Errors.INVALID_REQUEST;
    }
}
