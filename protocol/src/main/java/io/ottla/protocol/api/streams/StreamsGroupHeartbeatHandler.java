package io.ottla.protocol.api.streams;

import io.ottla.actors.access.Operation;
import io.ottla.actors.reply.Reply;
import io.ottla.actors.time.Uptime;
import io.ottla.coordinators.group.UnreadyGroups;
import io.ottla.coordinators.group.state.StreamsGroupCommand;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.coordinators.group.state.streams.StreamsAnswer;
import io.ottla.coordinators.group.state.streams.StreamsHeartbeat;
import io.ottla.coordinators.group.state.streams.StreamsStatus;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.RequestContext;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Status;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** StreamsGroupHeartbeat: a member of a streams group joins, is alive, or leaves, and learns its tasks. */
final class StreamsGroupHeartbeatHandler
        implements ApiHandler<StreamsGroupHeartbeatRequestData, StreamsGroupHeartbeatResponseData> {
    private static final int MAX_MESSAGE_CHARS = 4_000;

    private final Broker broker;
    private final StreamsTopicCreation creation;

    StreamsGroupHeartbeatHandler(Broker broker) {
        this.broker = broker;
        this.creation = new StreamsTopicCreation(broker);
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.STREAMS_GROUP_HEARTBEAT, 0, 1);
    }

    @Override
    public void handle(
            RequestContext context,
            StreamsGroupHeartbeatRequestData request,
            Reply<StreamsGroupHeartbeatResponseData> reply) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        Optional<GroupError> denied = StreamsAccess.refusal(cluster, Operation.READ, request.groupId())
                .or(() -> malformed(request));
        if (denied.isPresent()) {
            reply.complete(refused(denied.get()));
            return;
        }
        StreamsHeartbeat ask = StreamsHeartbeats.read(context, request);
        ask.topology()
                .flatMap(topology -> StreamsAccess.refusal(cluster, topology))
                .or(ask::fault)
                .ifPresentOrElse(
                        refusal -> reply.complete(refused(refusal)),
                        () -> broker.groups()
                                .tell(
                                        context.caller().principal(),
                                        new StreamsGroupCommand.Heartbeat(
                                                request.groupId(),
                                                ask,
                                                answer -> reply.complete(response(
                                                        context, request.groupId(), ask.memberId(), answer)))));
    }

    private static Optional<GroupError> malformed(StreamsGroupHeartbeatRequestData request) {
        if (request.groupId().isEmpty()) {
            return Optional.of(GroupError.of(Errors.INVALID_REQUEST, "The group id is empty."));
        }
        return StreamsHeartbeats.lacksTaskList(request)
                ? Optional.of(
                        GroupError.of(Errors.INVALID_REQUEST, "A heartbeat lists all three kinds of tasks, or none."))
                : Optional.empty();
    }

    private StreamsGroupHeartbeatResponseData response(
            RequestContext context, String groupId, String memberId, StreamsAnswer answer) {
        if (answer instanceof StreamsAnswer.Refused refused) {
            return refused(refused.reason());
        }
        if (answer instanceof StreamsAnswer.Left left) {
            return new StreamsGroupHeartbeatResponseData().setMemberId(memberId).setMemberEpoch(left.memberEpoch());
        }
        StreamsAnswer.Accepted accepted = (StreamsAnswer.Accepted) answer;
        String failures = accepted.missing().isEmpty()
                ? ""
                : creation.create(ClusterView.now(broker, access(broker, context)), context, accepted.missing());
        UnreadyGroups unready = broker.groups().unready();
        accepted.statuses().stream()
                .filter(status -> status.kind().blocksGroup())
                .findFirst()
                .ifPresentOrElse(
                        status ->
                                unready.blocked(groupId, detail(status, failures), accepted.intervalMs(), Uptime.ms()),
                        () -> unready.ready(groupId));
        List<Status> statuses = accepted.statuses().stream()
                .filter(status -> status.kind() != StreamsStatus.Kind.MISSING_CLIENT_TAGS || context.version() >= 1)
                .map(status ->
                        new Status().setStatusCode(status.kind().code()).setStatusDetail(detail(status, failures)))
                .toList();
        return StreamsHeartbeats.write(accepted, context.version())
                .setMemberId(memberId)
                .setStatus(statuses);
    }

    private static String detail(StreamsStatus status, String failures) {
        return clipped(status.detail() + (status.kind() == StreamsStatus.Kind.MISSING_INTERNAL_TOPICS ? failures : ""));
    }

    private static StreamsGroupHeartbeatResponseData refused(GroupError refusal) {
        return new StreamsGroupHeartbeatResponseData()
                .setErrorCode(refusal.error().code())
                .setErrorMessage(refusal.message()
                        .map(StreamsGroupHeartbeatHandler::clipped)
                        .orElse(null));
    }

    /** Messages quote names from the request, which may be too long for a response. */
    private static String clipped(String words) {
        return words.length() <= MAX_MESSAGE_CHARS ? words : words.substring(0, MAX_MESSAGE_CHARS) + "...";
    }
}
