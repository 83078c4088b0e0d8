package io.ottla.protocol.api.share;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.ShareGroupCommand;
import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.coordinators.group.state.share.ShareGroupDescription;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.RequestContext;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.DeleteShareGroupOffsetsResponseData.DeleteShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** DeleteShareGroupOffsets: deletes an empty share group's states of some topics, so that its reset policy decides anew. */
final class DeleteShareGroupOffsetsHandler
        implements ApiHandler<DeleteShareGroupOffsetsRequestData, DeleteShareGroupOffsetsResponseData> {
    private final Broker broker;

    DeleteShareGroupOffsetsHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.DELETE_SHARE_GROUP_OFFSETS, 0, 0);
    }

    @Override
    public void handle(
            RequestContext context,
            DeleteShareGroupOffsetsRequestData request,
            Reply<DeleteShareGroupOffsetsResponseData> reply) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        Reply<ShareGroupDescription> described = group -> group.refusal()
                .ifPresentOrElse(
                        refusal -> reply.complete(refused(refusal)),
                        () -> delete(cluster, request, group.initialized().plus(group.added()), reply));
        ShareAccess.refusal(cluster, Operation.DELETE, request.groupId())
                .map(ShareGroupDescription::refused)
                .ifPresentOrElse(
                        described::complete,
                        () -> broker.groups().tell(new ShareGroupCommand.Describe(request.groupId(), described)));
    }

    private void delete(
            ClusterView cluster,
            DeleteShareGroupOffsetsRequestData request,
            PartitionSet stored,
            Reply<DeleteShareGroupOffsetsResponseData> reply) {
        DeleteShareGroupOffsetsResponseData response = new DeleteShareGroupOffsetsResponseData();
        Set<Uuid> doomed = new HashSet<>();
        for (var asked : request.topics()) {
            var result = new DeleteShareGroupOffsetsResponseTopic().setTopicName(asked.topicName());
            Optional<Uuid> id = cluster.image()
                    .topics()
                    .topic(asked.topicName())
                    .map(TopicImage::id)
                    .filter(stored.topics()::contains);
            if (!cluster.allows(Operation.READ, Resource.topic(asked.topicName()))) {
                result.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
            } else if (id.isEmpty()) {
                result.setErrorCode(Errors.UNKNOWN_TOPIC_OR_PARTITION.code())
                        .setErrorMessage("The group has no start offsets in this topic.");
            } else {
                doomed.add(result.setTopicId(id.get()).topicId());
            }
            response.responses().add(result);
        }
        broker.groups()
                .tell(new ShareGroupCommand.DeleteStates(
                        request.groupId(),
                        doomed,
                        error -> reply.complete(
                                error == Errors.NONE ? response : refused(new GroupError(error, Optional.empty())))));
    }

    private static DeleteShareGroupOffsetsResponseData refused(GroupError refusal) {
        return new DeleteShareGroupOffsetsResponseData()
                .setErrorCode(refusal.error().code())
                .setErrorMessage(refusal.words());
    }
}
