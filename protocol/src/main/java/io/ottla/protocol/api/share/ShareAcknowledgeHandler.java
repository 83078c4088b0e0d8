package io.ottla.protocol.api.share;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.delivery.ShareCounters;
import io.ottla.coordinators.delivery.ShareSession;
import io.ottla.coordinators.delivery.state.Receipt;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.coordinators.share.state.SharePartitionId;
import io.ottla.limits.conventions.HandledLetters;
import io.ottla.limits.conventions.LetterCall;
import io.ottla.limits.conventions.OwnField;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.Countdown;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.outbound.ShareTags;
import io.ottla.protocol.partition.LeaderHints;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.PartitionData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData.ShareAcknowledgeTopicResponse;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** ShareAcknowledge: a member says what became of records that it holds. It is answered when that is stored. */
final class ShareAcknowledgeHandler implements ApiHandler<ShareAcknowledgeRequestData, ShareAcknowledgeResponseData> {
    private final Broker broker;

    ShareAcknowledgeHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.SHARE_ACKNOWLEDGE, 1, 2);
    }

    @Override
    public void handle(
            RequestContext context, ShareAcknowledgeRequestData request, Reply<ShareAcknowledgeResponseData> reply) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        if (isOfNode(cluster, request)) {
            context.connection().servesCluster();
            answerNode(request, reply);
            return;
        }
        Optional<GroupError> refusal = ShareAccess.refusal(cluster, request.groupId(), request.memberId());
        if (refusal.isEmpty()
                && OwnField.of(request, 1)
                        .filter(field -> field.get() == ShareTags.LEASES)
                        .isPresent()) {
            new LeaseExchange(cluster, context.caller().principal().toString(), request).start(reply);
            return;
        }
        Optional<ByteBuffer> letters = OwnField.of(request, 1).filter(field -> field.get() == LetterCall.TAG);
        if (refusal.isEmpty() && letters.isPresent()) {
            new RedriveExchange(cluster, context, named(request)).start(letters.get(), reply);
            return;
        }
        broker.shares().counters().add(ShareCounters.Event.ACKNOWLEDGE, 1);
        Errors error;
        if (refusal.isPresent()) {
            error = refusal.get().error();
        } else if (request.shareSessionEpoch() == ShareSession.OPEN) {
            error = Errors.INVALID_SHARE_SESSION_EPOCH;
        } else {
            error = broker.shares()
                    .session(request.groupId(), request.memberId())
                    .map(session -> session.request(
                            request.shareSessionEpoch(), () -> acknowledge(cluster, context, session, request, reply)))
                    .orElse(Errors.SHARE_SESSION_NOT_FOUND);
        }
        if (error != Errors.NONE) {
            broker.shares().counters().add(ShareCounters.Event.FAILED_ACKNOWLEDGE, 1);
            reply.complete(new ShareAcknowledgeResponseData()
                    .setErrorCode(error.code())
                    .setErrorMessage(refusal.flatMap(GroupError::message).orElse(null)));
        }
    }

    /** Another node asks for a share partition's figures or for dead letters, or reminds this one of letters and leases. */
    private void answerNode(ShareAcknowledgeRequestData request, Reply<ShareAcknowledgeResponseData> reply) {
        List<SharePartitionId> named = named(request);
        ShareAcknowledgeResponseData response = new ShareAcknowledgeResponseData();
        Optional<ByteBuffer> question = OwnField.of(request, 2).filter(field -> field.get() == ShareTags.FIGURES);
        Optional<ByteBuffer> letters =
                OwnField.of(request, 1 + Long.BYTES).filter(field -> field.get() == ShareTags.READ_LETTERS);
        if (question.isPresent() && named.size() == 1) {
            ByteBuffer flags = question.get();
            broker.shares()
                    .figuresHere(named.get(0), flags.get() != 0, flags.hasRemaining() && flags.get() != 0)
                    .thenAccept(figures -> reply.complete(figures.map(found -> ShareTags.put(response, found, -1))
                            .orElse(response)));
        } else if (letters.isPresent() && named.size() == 1) {
            var _ = broker.shares()
                    .letterLog()
                    .readHere(
                            new HandledLetters.Source(
                                    named.get(0).topicId(), named.get(0).partition()),
                            letters.get().getLong())
                    .whenComplete((chunk, failure) ->
                            reply.complete(failure == null ? ShareTags.put(response, chunk) : response));
        } else {
            named.forEach(broker.shares()::resume);
            reply.complete(response);
        }
    }

    private static List<SharePartitionId> named(ShareAcknowledgeRequestData request) {
        return request.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .map(one -> new SharePartitionId(request.groupId(), topic.topicId(), one.partitionIndex())))
                .toList();
    }

    /** No client sends a request without a member and a session. */
    private static boolean isOfNode(ClusterView cluster, ShareAcknowledgeRequestData request) {
        return request.memberId() == null
                && request.shareSessionEpoch() == ShareSession.OPEN
                && request.groupId() != null
                && ShareAccess.isGroupId(request.groupId())
                && Feature.SHARE_VERSION.level(cluster.image()) > 0
                && cluster.allows(Operation.CLUSTER_ACTION, Resource.CLUSTER);
    }

    private void acknowledge(
            ClusterView cluster,
            RequestContext context,
            ShareSession session,
            ShareAcknowledgeRequestData request,
            Reply<ShareAcknowledgeResponseData> reply) {
        Map<SharePartitionId, ShareAcknowledgements> named = new LinkedHashMap<>();
        request.topics()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    ShareAcknowledgements verdicts = named.computeIfAbsent(
                            new SharePartitionId(request.groupId(), topic.topicId(), partition.partitionIndex()),
                            _ -> new ShareAcknowledgements(request.isRenewAck()));
                    partition
                            .acknowledgementBatches()
                            .forEach(batch ->
                                    verdicts.add(batch.firstOffset(), batch.lastOffset(), batch.acknowledgeTypes()));
                }));
        Map<ShareTarget, PartitionData> answers = new LinkedHashMap<>();
        named.keySet()
                .forEach(id -> answers.put(
                        ShareTarget.find(cluster, session, id), new PartitionData().setPartitionIndex(id.partition())));
        Countdown countdown = new Countdown(
                answers.size(),
                () -> reply.complete(response(context, answers).setAcquisitionLockTimeoutMs(session.lockMs())));
        answers.forEach((target, answer) -> {
            Reply<Receipt> note = receipt -> {
                answer.setErrorCode(receipt.error().code())
                        .setErrorMessage(receipt.message().isEmpty() ? null : receipt.message());
                countdown.came();
            };
            ShareAcknowledgements verdicts = Objects.requireNonNull(named.get(target.id()));
            if (verdicts.isEmpty()) {
                note.complete(Receipt.of(target.error()));
            } else {
                verdicts.send(target, request.memberId(), note);
            }
        });
    }

    private ShareAcknowledgeResponseData response(RequestContext context, Map<ShareTarget, PartitionData> answers) {
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        LeaderHints hints = new LeaderHints(cluster.image(), true);
        Map<Uuid, ShareAcknowledgeTopicResponse> topics = new LinkedHashMap<>();
        answers.forEach((target, answer) -> {
            answer.currentLeader().setLeaderId(-1).setLeaderEpoch(-1);
            hints.hint(
                            Errors.forCode(answer.errorCode()),
                            target.topic(),
                            target.id().partition())
                    .ifPresent(leader ->
                            answer.currentLeader().setLeaderId(leader.leader()).setLeaderEpoch(leader.leaderEpoch()));
            topics.computeIfAbsent(target.id().topicId(), id -> new ShareAcknowledgeTopicResponse().setTopicId(id))
                    .partitions()
                    .add(answer);
        });
        ShareTopicCount count = new ShareTopicCount();
        answers.forEach((target, answer) -> count.note(target, answer.errorCode()));
        count.countAcknowledgement(broker.shares());
        ShareAcknowledgeResponseData response = new ShareAcknowledgeResponseData();
        response.responses().addAll(topics.values());
        hints.forEachBroker(
                context.caller(),
                hinted -> response.nodeEndpoints()
                        .add(new ShareAcknowledgeResponseData.NodeEndpoint()
                                .setNodeId(hinted.id())
                                .setHost(cluster.address(hinted).host())
                                .setPort(cluster.address(hinted).port())
                                .setRack(hinted.rack().orElse(null))));
        return response;
    }
}
