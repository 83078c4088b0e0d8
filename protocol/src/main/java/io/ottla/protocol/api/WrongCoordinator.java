package io.ottla.protocol.api;

import io.ottla.actors.access.Caller;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.runtime.Coordinators;
import io.ottla.protocol.Broker;
import java.util.List;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.DeleteGroupsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.LeaveGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetDeleteRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a handler, and reports to the connection when its client asks for a transaction or a group that another node coordinates.
 *
 * <p>After NOT_COORDINATOR, most clients look the coordinator up again, but keep their connection.
 * A client batches only ids of one coordinator, so the first one decides.
 */
record WrongCoordinator<Q extends ApiMessage, S extends ApiMessage>(Broker broker, ApiHandler<Q, S> handler)
        implements ApiHandler<Q, S> {

    /** The handler, wrapped if its API is one of those below. */
    static ApiHandler<?, ?> watch(Broker broker, ApiHandler<?, ?> handler) {
        return switch (handler.versions().api()) {
            case INIT_PRODUCER_ID,
                    ADD_PARTITIONS_TO_TXN,
                    ADD_OFFSETS_TO_TXN,
                    END_TXN,
                    DESCRIBE_TRANSACTIONS,
                    TXN_OFFSET_COMMIT,
                    OFFSET_COMMIT,
                    OFFSET_FETCH,
                    OFFSET_DELETE,
                    JOIN_GROUP,
                    SYNC_GROUP,
                    HEARTBEAT,
                    CONSUMER_GROUP_HEARTBEAT,
                    SHARE_GROUP_HEARTBEAT,
                    STREAMS_GROUP_HEARTBEAT,
                    STREAMS_GROUP_DESCRIBE,
                    LEAVE_GROUP,
                    DELETE_GROUPS,
                    DESCRIBE_GROUPS,
                    CONSUMER_GROUP_DESCRIBE -> new WrongCoordinator<>(broker, handler);
            default -> handler;
        };
    }

    @Override
    public ApiVersionRange versions() {
        return handler.versions();
    }

    @Override
    public boolean hasSmallElements(Caller caller) {
        return handler.hasSmallElements(caller);
    }

    @Override
    public void handle(RequestContext context, Q request, Reply<S> reply) {
        report(context, Topic.TRANSACTION_STATE_TOPIC_NAME, transactionalId(request));
        report(context, Topic.GROUP_METADATA_TOPIC_NAME, groupId(request));
        handler.handle(context, request, reply);
    }

    private void report(RequestContext context, String topic, @Nullable String id) {
        if (id != null && !id.isEmpty()) {
            Coordinators.partitionOf(broker.metadata().image(), topic, id)
                    .ifPresent(partition -> WrongLeader.report(broker, context, topic, partition));
        }
    }

    /** Empty in the versions of AddPartitionsToTxn that only nodes send. */
    private static @Nullable String transactionalId(ApiMessage request) {
        return switch (request) {
            case InitProducerIdRequestData init -> init.transactionalId();
            case AddPartitionsToTxnRequestData add -> add.v3AndBelowTransactionalId();
            case AddOffsetsToTxnRequestData add -> add.transactionalId();
            case EndTxnRequestData end -> end.transactionalId();
            default ->
                request instanceof DescribeTransactionsRequestData describe ? first(describe.transactionalIds()) : null;
        };
    }

    private static @Nullable String groupId(ApiMessage request) {
        return switch (request) {
            case TxnOffsetCommitRequestData commit -> commit.groupId();
            case OffsetCommitRequestData commit -> commit.groupId();
            case OffsetFetchRequestData fetch ->
                fetch.groups().isEmpty()
                        ? fetch.groupId()
                        : fetch.groups().get(0).groupId();
            case OffsetDeleteRequestData delete -> delete.groupId();
            case JoinGroupRequestData join -> join.groupId();
            case SyncGroupRequestData sync -> sync.groupId();
            case HeartbeatRequestData heartbeat -> heartbeat.groupId();
            case ConsumerGroupHeartbeatRequestData heartbeat -> heartbeat.groupId();
            case ShareGroupHeartbeatRequestData heartbeat -> heartbeat.groupId();
            case StreamsGroupHeartbeatRequestData heartbeat -> heartbeat.groupId();
            case StreamsGroupDescribeRequestData describe -> first(describe.groupIds());
            case LeaveGroupRequestData leave -> leave.groupId();
            case DeleteGroupsRequestData delete -> first(delete.groupsNames());
            case DescribeGroupsRequestData describe -> first(describe.groups());
            default -> request instanceof ConsumerGroupDescribeRequestData describe ? first(describe.groupIds()) : null;
        };
    }

    private static @Nullable String first(List<String> ids) {
        return ids.isEmpty() ? null : ids.get(0);
    }
}
