package io.ottla.protocol.api.share;

import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.delivery.ShareCounters;
import io.ottla.coordinators.delivery.ShareSession;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.metrics.TrafficMetrics;
import java.util.Optional;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** ShareFetch: a member acknowledges records, and acquires more. It opens the member's session, which ends with its connection. */
final class ShareFetchHandler implements ApiHandler<ShareFetchRequestData, ShareFetchResponseData> {
    private final Broker broker;
    private final TrafficMetrics traffic;

    ShareFetchHandler(Broker broker, TrafficMetrics traffic) {
        this.broker = broker;
        this.traffic = traffic;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.SHARE_FETCH, 1, 2);
    }

    @Override
    public void handle(RequestContext context, ShareFetchRequestData request, Reply<ShareFetchResponseData> reply) {
        broker.shares().counters().add(ShareCounters.Event.FETCH, 1);
        ClusterView cluster = ClusterView.now(broker, access(broker, context));
        Optional<GroupError> refusal = ShareAccess.refusal(cluster, request.groupId(), request.memberId())
                .or(() -> fault(request).map(words -> GroupError.of(Errors.INVALID_REQUEST, words)));
        if (refusal.isPresent()) {
            refuse(refusal.get(), reply);
            return;
        }
        boolean opens = request.shareSessionEpoch() == ShareSession.OPEN;
        Optional<ShareSession> session =
                opens ? open(context, request) : broker.shares().session(request.groupId(), request.memberId());
        if (opens && session.isEmpty()) {
            // The wait keeps the client from asking again at once.
            GroupError full = GroupError.of(
                    Errors.SHARE_SESSION_LIMIT_REACHED,
                    "The node has as many sessions as group.share.max.share.sessions allows.");
            context.connection().schedule(() -> refuse(full, reply), Math.max(0, request.maxWaitMs()));
            return;
        }
        Errors error = session.map(found -> found.request(
                        request.shareSessionEpoch(),
                        () -> new ShareFetchExchange(cluster, traffic, context, found, request, reply).start()))
                .orElse(Errors.SHARE_SESSION_NOT_FOUND);
        if (error != Errors.NONE) {
            refuse(new GroupError(error, Optional.empty()), reply);
        }
    }

    private static Optional<String> fault(ShareFetchRequestData request) {
        if (request.isRenewAck()
                && (request.maxWaitMs() | request.minBytes() | request.maxBytes() | request.maxRecords()) != 0) {
            return Optional.of("With IsRenewAck, MaxWaitMs, MinBytes, MaxBytes and MaxRecords must be 0.");
        }
        if (request.shareAcquireMode() != 0 && request.shareAcquireMode() != ShareFetchExchange.RECORD_LIMIT) {
            return Optional.of("The acquire mode " + request.shareAcquireMode() + " is unknown.");
        }
        boolean acknowledgesTooEarly = request.shareSessionEpoch() == ShareSession.OPEN
                && request.topics().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .anyMatch(
                                partition -> !partition.acknowledgementBatches().isEmpty());
        return acknowledgesTooEarly
                ? Optional.of("The request that opens a session cannot acknowledge.")
                : Optional.empty();
    }

    private Optional<ShareSession> open(RequestContext context, ShareFetchRequestData request) {
        Optional<ShareSession> opened =
                broker.shares().open(context.caller().principal().toString(), request.groupId(), request.memberId());
        opened.ifPresent(session -> session.whenEnded(context.connection().whenClosed(session::close)::cancel));
        return opened;
    }

    private void refuse(GroupError refusal, Reply<ShareFetchResponseData> reply) {
        broker.shares().counters().add(ShareCounters.Event.FAILED_FETCH, 1);
        reply.complete(new ShareFetchResponseData()
                .setErrorCode(refusal.error().code())
                .setErrorMessage(refusal.message().orElse(null)));
    }
}
