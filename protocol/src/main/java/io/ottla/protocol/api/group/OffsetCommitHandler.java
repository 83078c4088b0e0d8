package io.ottla.protocol.api.group;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.GroupCommand;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.config.LinkRequests;
import java.util.Optional;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponsePartition;
import org.apache.kafka.common.message.OffsetCommitResponseData.OffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** OffsetCommit: by topic name, and from version 10 on by topic id only. */
final class OffsetCommitHandler implements ApiHandler<OffsetCommitRequestData, OffsetCommitResponseData> {
    private static final int TOPIC_IDS_SINCE = 10;
    private static final int RETENTION_UNTIL = 4;
    private static final int MEMBER_EPOCHS_SINCE = 9;

    private final Broker broker;

    OffsetCommitHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.OFFSET_COMMIT, 2, 10);
    }

    @Override
    public void handle(RequestContext context, OffsetCommitRequestData request, Reply<OffsetCommitResponseData> reply) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        Errors refusal = cluster.allows(Operation.READ, Resource.group(request.groupId()))
                ? Errors.NONE
                : Errors.GROUP_AUTHORIZATION_FAILED;
        OffsetCommitExchange offsets = new OffsetCommitExchange(cluster, context.version() >= TOPIC_IDS_SINCE, refusal);
        long retentionMs = context.version() <= RETENTION_UNTIL
                ? request.retentionTimeMs()
                : OffsetCommitExchange.BROKERS_RETENTION;
        OffsetCommitResponseData response = new OffsetCommitResponseData();
        request.topics().forEach(topic -> response.topics().add(add(context, topic, offsets, retentionMs)));
        if (offsets.isEmpty()) {
            reply.complete(response);
            return;
        }
        boolean knowsEpochs = context.version() >= MEMBER_EPOCHS_SINCE;
        broker.groups()
                .tell(
                        context.caller().principal(),
                        new GroupCommand.CommitOffsets(
                                request.groupId(),
                                request.memberId(),
                                Optional.ofNullable(request.groupInstanceId()),
                                request.generationIdOrMemberEpoch(),
                                Optional.empty(),
                                knowsEpochs,
                                offsets.toCommit(),
                                answer -> {
                                    offsets.complete(answer, error -> knowsEpochs ? error : forOldClients(error));
                                    reply.complete(response);
                                }));
    }

    /** Before version 9 (KIP-848) clients know neither the error of a group that does not exist nor that of an old epoch. */
    private static Errors forOldClients(Errors error) {
        return switch (error) {
            case GROUP_ID_NOT_FOUND -> Errors.ILLEGAL_GENERATION;
            case STALE_MEMBER_EPOCH -> Errors.UNSUPPORTED_VERSION;
            default -> error;
        };
    }

    private static OffsetCommitResponseTopic add(
            RequestContext context, OffsetCommitRequestTopic asked, OffsetCommitExchange offsets, long retentionMs) {
        OffsetCommitExchange.Topic topic = offsets.topic(asked.name(), asked.topicId());
        if (topic.refusal() == Errors.NONE && LinkRequests.isLateOffsetSync(context.clientId(), topic.known())) {
            topic = new OffsetCommitExchange.Topic(topic.name(), topic.known(), Errors.POLICY_VIOLATION);
        }
        OffsetCommitResponseTopic answer =
                new OffsetCommitResponseTopic().setName(asked.name()).setTopicId(asked.topicId());
        for (OffsetCommitRequestPartition partition : asked.partitions()) {
            OffsetCommitResponsePartition result =
                    new OffsetCommitResponsePartition().setPartitionIndex(partition.partitionIndex());
            answer.partitions().add(result);
            offsets.add(
                    topic,
                    partition.partitionIndex(),
                    partition.committedOffset(),
                    partition.committedLeaderEpoch(),
                    partition.committedMetadata(),
                    retentionMs,
                    result::setErrorCode);
        }
        return answer;
    }
}
