package io.ottla.protocol.api.group;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.runtime.Coordinators;
import io.ottla.coordinators.share.ShareStateTopic;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.LaterReply;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.WrongLeader;
import io.ottla.protocol.api.topic.AutoTopicCreation;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.FindCoordinatorResponseData.Coordinator;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest.CoordinatorType;

/**
 * FindCoordinator: the node that leads the partition which holds a group, a transactional id or a share partition's state. The topic of these partitions is created when the first
 * client asks; the request waits for it, so that a first consumer need not back off.
 */
final class FindCoordinatorHandler implements ApiHandler<FindCoordinatorRequestData, FindCoordinatorResponseData> {
    private static final int BATCHED_SINCE = 4;
    private static final int SHARE_SINCE = 6;
    private static final int NO_NODE = -1;

    private final Broker broker;
    private final AutoTopicCreation creation;

    FindCoordinatorHandler(Broker broker) {
        this.broker = broker;
        this.creation = new AutoTopicCreation(broker);
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.FIND_COORDINATOR, 0, 6);
    }

    @Override
    public void handle(
            RequestContext context, FindCoordinatorRequestData request, Reply<FindCoordinatorResponseData> reply) {
        WrongLeader.leaveIfIsolated(broker, context);
        List<String> keys = context.version() >= BATCHED_SINCE ? request.coordinatorKeys() : List.of(request.key());
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        boolean knowsShares = context.version() >= SHARE_SINCE;
        Optional<Sought> sought = Sought.of(request.keyType()).filter(kind -> kind != Sought.SHARE || knowsShares);
        boolean shareDenied = request.keyType() == CoordinatorType.SHARE.id()
                && !cluster.allows(Operation.CLUSTER_ACTION, Resource.CLUSTER);
        boolean create = sought.filter(kind -> isMissing(cluster, kind, keys)).isPresent();
        if (shareDenied) {
            reply.complete(inVersion(
                    context,
                    keys.stream()
                            .map(key -> none(key, Errors.CLUSTER_AUTHORIZATION_FAILED))
                            .toList()));
        } else if (create) {
            LaterReply.send(
                    ApiKeys.FIND_COORDINATOR,
                    creation.create(context, List.of(sought.orElseThrow().topic)),
                    errors -> response(context, keys, sought),
                    error -> response(context, keys, sought),
                    reply);
        } else {
            reply.complete(response(context, keys, sought));
        }
    }

    private static boolean isMissing(ClusterView cluster, Sought sought, List<String> keys) {
        return cluster.image().topics().topic(sought.topic).isEmpty()
                && keys.stream().anyMatch(key -> cluster.access().permits(sought.operation(), sought.resource(key)));
    }

    private FindCoordinatorResponseData response(RequestContext context, List<String> keys, Optional<Sought> sought) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        List<Coordinator> found = keys.stream()
                .map(key -> sought.map(kind -> coordinator(cluster, kind, key))
                        .orElseGet(() -> none(key, Errors.INVALID_REQUEST)))
                .toList();
        return inVersion(context, found);
    }

    private static FindCoordinatorResponseData inVersion(RequestContext context, List<Coordinator> found) {
        if (context.version() >= BATCHED_SINCE) {
            return new FindCoordinatorResponseData().setCoordinators(found);
        }
        Coordinator only = found.get(0);
        return new FindCoordinatorResponseData()
                .setErrorCode(only.errorCode())
                .setErrorMessage(only.errorMessage())
                .setNodeId(only.nodeId())
                .setHost(only.host())
                .setPort(only.port());
    }

    private Coordinator coordinator(ClusterView cluster, Sought sought, String key) {
        if (!cluster.allows(sought.operation(), sought.resource(key))) {
            return none(key, sought.forbidden);
        }
        if (sought == Sought.SHARE && SharePartitionId.parse(key).isEmpty()) {
            return none(key, Errors.INVALID_REQUEST);
        }
        Optional<BrokerImage> leader = Coordinators.partitionOf(cluster.image(), sought.topic, key)
                .flatMap(partition -> cluster.reachableBroker(partition.leader()));
        return leader.map(node -> new Coordinator()
                        .setKey(key)
                        .setErrorCode(Errors.NONE.code())
                        .setErrorMessage("")
                        .setNodeId(node.id())
                        .setHost(cluster.address(node).host())
                        .setPort(cluster.address(node).port()))
                .orElseGet(() -> none(key, Errors.COORDINATOR_NOT_AVAILABLE));
    }

    /** The kinds of coordinators there are. */
    private enum Sought {
        GROUP(Topic.GROUP_METADATA_TOPIC_NAME, Errors.GROUP_AUTHORIZATION_FAILED),
        TRANSACTION(Topic.TRANSACTION_STATE_TOPIC_NAME, Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED),
        SHARE(ShareStateTopic.NAME, Errors.CLUSTER_AUTHORIZATION_FAILED);

        final String topic;
        final Errors forbidden;

        Sought(String topic, Errors forbidden) {
            this.topic = topic;
            this.forbidden = forbidden;
        }

        static Optional<Sought> of(byte keyType) {
            if (keyType == CoordinatorType.GROUP.id()) {
                return Optional.of(GROUP);
            }
            if (keyType == CoordinatorType.SHARE.id()) {
                return Optional.of(SHARE);
            }
            return keyType == CoordinatorType.TRANSACTION.id() ? Optional.of(TRANSACTION) : Optional.empty();
        }

        Operation operation() {
            return this == SHARE ? Operation.CLUSTER_ACTION : Operation.DESCRIBE;
        }

        Resource resource(String key) {
            return switch (this) {
                case GROUP -> Resource.group(key);
                case TRANSACTION -> Resource.transactionalId(key);
                case SHARE -> Resource.CLUSTER;
            };
        }
    }

    private static Coordinator none(String key, Errors error) {
        return new Coordinator()
                .setKey(key)
                .setErrorCode(error.code())
                .setErrorMessage(error.message())
                .setNodeId(NO_NODE)
                .setHost("")
                .setPort(-1);
    }
}
