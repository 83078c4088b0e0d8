package io.ottla.protocol.api.records;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.WrongLeader;
import io.ottla.protocol.partition.Lookup;
import io.ottla.protocol.partition.Replicas;
import io.ottla.storage.epoch.EpochEndOffset;
import java.util.Optional;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderTopic;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Returns the end offset of a leader epoch, which consumers use to detect log truncation (KIP-320). */
final class OffsetForLeaderEpochHandler
        implements ApiHandler<OffsetForLeaderEpochRequestData, OffsetForLeaderEpochResponseData> {
    private final Broker broker;
    private final Replicas replicas;

    OffsetForLeaderEpochHandler(Broker broker) {
        this.broker = broker;
        this.replicas = new Replicas(broker.partitions());
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 2, 4);
    }

    @Override
    public void handle(
            RequestContext context,
            OffsetForLeaderEpochRequestData request,
            Reply<OffsetForLeaderEpochResponseData> reply) {
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        // Followers ask too, and need no rights on topics.
        boolean servesCluster = cluster.access().allowsAsAlternative(Operation.CLUSTER_ACTION, Resource.CLUSTER);
        for (OffsetForLeaderTopic topic : request.topics()) {
            OffsetForLeaderTopicResult answer = new OffsetForLeaderTopicResult().setTopic(topic.topic());
            boolean allowed = servesCluster || cluster.showsTopic(topic.topic());
            for (OffsetForLeaderPartition partition : topic.partitions()) {
                answer.partitions()
                        .add(
                                allowed
                                        ? find(topic.topic(), partition)
                                        : failed(partition, Errors.TOPIC_AUTHORIZATION_FAILED));
            }
            answer.partitions()
                    .forEach(found ->
                            WrongLeader.report(broker, context, found.errorCode(), topic.topic(), found.partition()));
            response.topics().add(answer);
        }
        reply.complete(response);
    }

    private OffsetForLeaderEpochResponseData.EpochEndOffset find(String name, OffsetForLeaderPartition partition) {
        Optional<TopicImage> topic = broker.metadata().image().topics().topic(name);
        if (topic.isEmpty()) {
            return failed(partition, Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        Lookup found =
                replicas.leaderThatKnowsTheEnd(topic.get(), partition.partition(), partition.currentLeaderEpoch());
        if (found instanceof Lookup.Refused refused) {
            return failed(partition, refused.error());
        }
        PartitionView view = ((Lookup.Leader) found).view();
        EpochEndOffset end = view.log().endOffsetAsLeader(partition.leaderEpoch(), view.leaderEpoch());
        return new OffsetForLeaderEpochResponseData.EpochEndOffset()
                .setPartition(partition.partition())
                .setLeaderEpoch(end.epoch())
                .setEndOffset(end.endOffset());
    }

    private static OffsetForLeaderEpochResponseData.EpochEndOffset failed(
            OffsetForLeaderPartition partition, Errors error) {
        return new OffsetForLeaderEpochResponseData.EpochEndOffset()
                .setPartition(partition.partition())
                .setErrorCode(error.code());
    }
}
