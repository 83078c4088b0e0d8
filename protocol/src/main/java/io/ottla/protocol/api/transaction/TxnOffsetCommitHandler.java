package io.ottla.protocol.api.transaction;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.group.state.GroupCommand;
import io.ottla.coordinators.group.state.OffsetsAnswer;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.group.OffsetCommitExchange;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponsePartition;
import org.apache.kafka.common.message.TxnOffsetCommitResponseData.TxnOffsetCommitResponseTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * TxnOffsetCommit: commits offsets of a group in a producer's transaction. Before anything is written, the partition of the offsets
 * topic makes sure that the transaction is open; from version 5 on it is added to it (KIP-890).
 */
final class TxnOffsetCommitHandler implements ApiHandler<TxnOffsetCommitRequestData, TxnOffsetCommitResponseData> {
    private static final int ABORTABLE_SINCE = 4;
    private static final int ADDS_SINCE = 5;
    private static final int TOPIC_IDS_SINCE = 6;
    private static final int GROUP_ERRORS_SINCE = 6;

    private final Broker broker;
    private final TransactionChecks checks;

    TxnOffsetCommitHandler(Broker broker) {
        this.broker = broker;
        this.checks = new TransactionChecks(broker);
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.TXN_OFFSET_COMMIT, 0, 6);
    }

    @Override
    public void handle(
            RequestContext context, TxnOffsetCommitRequestData request, Reply<TxnOffsetCommitResponseData> reply) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        OffsetCommitExchange offsets =
                new OffsetCommitExchange(cluster, context.version() >= TOPIC_IDS_SINCE, refusal(cluster, request));
        TxnOffsetCommitResponseData response = new TxnOffsetCommitResponseData();
        request.topics().forEach(topic -> response.topics().add(add(topic, offsets)));
        if (offsets.isEmpty()) {
            reply.complete(response);
            return;
        }
        Reply<OffsetsAnswer> respond = answer -> {
            offsets.complete(answer, error -> forVersion(context.version(), error));
            reply.complete(response);
        };
        verify(context, request, error -> {
            if (error == Errors.NONE) {
                broker.groups().tell(context.caller().principal(), command(request, offsets, respond));
            } else {
                respond.complete(OffsetsAnswer.failed(asCoordinatorError(error)));
            }
        });
    }

    private static GroupCommand command(
            TxnOffsetCommitRequestData request, OffsetCommitExchange offsets, Reply<OffsetsAnswer> reply) {
        return new GroupCommand.CommitOffsets(
                request.groupId(),
                request.memberId(),
                Optional.ofNullable(request.groupInstanceId()),
                request.generationIdOrMemberEpoch(),
                Optional.of(new TransactionalProducer(request.producerId(), request.producerEpoch())),
                offsets.toCommit(),
                reply);
    }

    private static Errors asCoordinatorError(Errors error) {
        return switch (error) {
            case NOT_ENOUGH_REPLICAS -> Errors.COORDINATOR_LOAD_IN_PROGRESS;
            case NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR -> Errors.NOT_COORDINATOR;
            default -> error;
        };
    }

    private static Errors refusal(ClusterView cluster, TxnOffsetCommitRequestData request) {
        if (!cluster.allows(Operation.WRITE, Resource.transactionalId(request.transactionalId()))) {
            return Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED;
        }
        return cluster.allows(Operation.READ, Resource.group(request.groupId()))
                ? Errors.NONE
                : Errors.GROUP_AUTHORIZATION_FAILED;
    }

    private void verify(RequestContext context, TxnOffsetCommitRequestData request, Reply<Errors> reply) {
        Optional<PartitionImage> partition = broker.groups().partitionOf(request.groupId());
        if (partition.isEmpty()) {
            reply.complete(Errors.NOT_COORDINATOR);
            return;
        }
        TopicPartition offsets = new TopicPartition(
                Topic.GROUP_METADATA_TOPIC_NAME, partition.get().partition());
        PartitionHandle handle = broker.partitions().find(offsets);
        if (handle == null || handle.sendsClientsAway()) {
            reply.complete(Errors.NOT_COORDINATOR);
            return;
        }
        TransactionalProducer producer = new TransactionalProducer(request.producerId(), request.producerEpoch());
        handle.tell(new Partition.VerifyTransaction(
                checks.check(
                        request.transactionalId(),
                        producer,
                        offsets,
                        context.version() >= ADDS_SINCE,
                        context.version() >= ABORTABLE_SINCE),
                handle.untilSentAway(reply, Errors.NOT_COORDINATOR)));
    }

    private static TxnOffsetCommitResponseTopic add(TxnOffsetCommitRequestTopic asked, OffsetCommitExchange offsets) {
        OffsetCommitExchange.Topic topic = offsets.topic(asked.name(), asked.topicId());
        TxnOffsetCommitResponseTopic answer =
                new TxnOffsetCommitResponseTopic().setName(asked.name()).setTopicId(asked.topicId());
        for (TxnOffsetCommitRequestPartition partition : asked.partitions()) {
            TxnOffsetCommitResponsePartition result =
                    new TxnOffsetCommitResponsePartition().setPartitionIndex(partition.partitionIndex());
            answer.partitions().add(result);
            offsets.add(
                    topic,
                    partition.partitionIndex(),
                    partition.committedOffset(),
                    partition.committedLeaderEpoch(),
                    partition.committedMetadata(),
                    OffsetCommitExchange.BROKERS_RETENTION,
                    result::setErrorCode);
        }
        return answer;
    }

    /** Older producers take the error of a deleted group as fatal. With this one they abort, and go on. */
    private static Errors forVersion(int version, Errors error) {
        return version < GROUP_ERRORS_SINCE && error == Errors.GROUP_ID_NOT_FOUND ? Errors.ILLEGAL_GENERATION : error;
    }
}
