package io.ottla.protocol.api.share;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.ShareGroupCommand;
import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.coordinators.group.state.consumer.HeartbeatAnswer;
import io.ottla.coordinators.group.state.share.ShareHeartbeat;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.RequestContext;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData.Assignment;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData.TopicPartitions;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** ShareGroupHeartbeat: a member of a share group joins, is alive, or leaves, and learns its partitions. */
final class ShareGroupHeartbeatHandler
        implements ApiHandler<ShareGroupHeartbeatRequestData, ShareGroupHeartbeatResponseData> {
    private final Broker broker;

    ShareGroupHeartbeatHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.SHARE_GROUP_HEARTBEAT, 1, 1);
    }

    @Override
    public void handle(
            RequestContext context,
            ShareGroupHeartbeatRequestData request,
            Reply<ShareGroupHeartbeatResponseData> reply) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        ShareHeartbeat ask = new ShareHeartbeat(
                request.memberId(),
                request.memberEpoch(),
                Optional.ofNullable(request.rackId()),
                Optional.ofNullable(request.subscribedTopicNames()).map(TreeSet::new),
                context.clientId(),
                "/" + context.caller().address().getHostAddress());
        ShareAccess.refusal(cluster, request.groupId(), request.memberId())
                .or(() -> refusal(cluster, ask))
                .ifPresentOrElse(
                        refusal -> reply.complete(response(HeartbeatAnswer.refused(refusal))),
                        () -> broker.groups()
                                .tell(
                                        context.caller().principal(),
                                        new ShareGroupCommand.Heartbeat(
                                                request.groupId(), ask, answer -> reply.complete(response(answer)))));
    }

    private static Optional<GroupError> refusal(ClusterView cluster, ShareHeartbeat ask) {
        return ask.topicNames().stream().flatMap(Set::stream).allMatch(cluster::showsTopic)
                ? ask.fault().map(words -> GroupError.of(Errors.INVALID_REQUEST, words))
                : Optional.of(new GroupError(Errors.TOPIC_AUTHORIZATION_FAILED, Optional.empty()));
    }

    private static ShareGroupHeartbeatResponseData response(HeartbeatAnswer answer) {
        return new ShareGroupHeartbeatResponseData()
                .setErrorCode(answer.error().code())
                .setErrorMessage(answer.message().orElse(null))
                .setMemberId(answer.error() == Errors.NONE ? answer.memberId() : null)
                .setMemberEpoch(answer.memberEpoch())
                .setHeartbeatIntervalMs(answer.intervalMs())
                .setAssignment(answer.assignment()
                        .map(ShareGroupHeartbeatHandler::assignment)
                        .orElse(null));
    }

    private static Assignment assignment(PartitionSet partitions) {
        return new Assignment()
                .setTopicPartitions(partitions.topics().stream()
                        .map(topic -> new TopicPartitions()
                                .setTopicId(topic)
                                .setPartitions(Arrays.stream(partitions.partitions(topic))
                                        .boxed()
                                        .toList()))
                        .toList());
    }
}
