package io.ottla.protocol.api.share;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.ShareGroupCommand;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.config.LinkRequests;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AlterShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponsePartition;
import org.apache.kafka.common.message.AlterShareGroupOffsetsResponseData.AlterShareGroupOffsetsResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** AlterShareGroupOffsets: sets start offsets of an empty share group, and creates the group if it is new. */
final class AlterShareGroupOffsetsHandler
        implements ApiHandler<AlterShareGroupOffsetsRequestData, AlterShareGroupOffsetsResponseData> {
    private final Broker broker;

    AlterShareGroupOffsetsHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.ALTER_SHARE_GROUP_OFFSETS, 0, 0);
    }

    @Override
    public void handle(
            RequestContext context,
            AlterShareGroupOffsetsRequestData request,
            Reply<AlterShareGroupOffsetsResponseData> reply) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        Optional<GroupError> refusal = ShareAccess.refusal(cluster, Operation.READ, request.groupId());
        if (refusal.isPresent()) {
            reply.complete(
                    refused(refusal.get().error()).setErrorMessage(refusal.get().words()));
            return;
        }
        AlterShareGroupOffsetsResponseData response = new AlterShareGroupOffsetsResponseData();
        Map<SharePartitionId, Long> offsets = new LinkedHashMap<>();
        for (var asked : request.topics()) {
            boolean allowed = cluster.allows(Operation.READ, Resource.topic(asked.topicName()));
            Optional<TopicImage> topic =
                    cluster.image().topics().topic(asked.topicName()).filter(_ -> allowed);
            var result = new AlterShareGroupOffsetsResponseTopic()
                    .setTopicName(asked.topicName())
                    .setTopicId(topic.map(TopicImage::id).orElse(Uuid.ZERO_UUID));
            for (var partition : asked.partitions()) {
                Errors error = allowed
                        ? fault(context, topic, partition.partitionIndex(), partition.startOffset())
                        : Errors.TOPIC_AUTHORIZATION_FAILED;
                result.partitions()
                        .add(new AlterShareGroupOffsetsResponsePartition()
                                .setPartitionIndex(partition.partitionIndex())
                                .setErrorCode(error.code()));
                if (error == Errors.NONE) {
                    offsets.put(
                            new SharePartitionId(request.groupId(), result.topicId(), partition.partitionIndex()),
                            partition.startOffset());
                }
            }
            response.responses().add(result);
        }
        broker.groups()
                .tell(
                        context.caller().principal(),
                        new ShareGroupCommand.Reset(
                                request.groupId(),
                                offsets,
                                error -> reply.complete(error == Errors.NONE ? response : refused(error))));
    }

    private static Errors fault(RequestContext context, Optional<TopicImage> topic, int partition, long offset) {
        if (topic.flatMap(found -> found.partition(partition)).isEmpty()) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        if (LinkRequests.isLateOffsetSync(context.clientId(), topic)) {
            return Errors.POLICY_VIOLATION;
        }
        return offset < 0 ? Errors.INVALID_REQUEST : Errors.NONE;
    }

    private static AlterShareGroupOffsetsResponseData refused(Errors error) {
        return new AlterShareGroupOffsetsResponseData()
                .setErrorCode(error.code())
                .setErrorMessage(error.message());
    }
}
