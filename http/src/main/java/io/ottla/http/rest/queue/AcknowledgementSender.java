package io.ottla.http.rest.queue;

import io.ottla.http.rest.queue.state.Leases.Place;
import io.ottla.web.endpoint.HttpError;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Sends the acknowledgements of one share session. One request is in flight at a time, and those that come meanwhile share the next.
 * A broker applies all acknowledgements of a partition or none. After a refusal each is sent alone, so that one late worker fails no other.
 */
final class AcknowledgementSender {
    private static final int NO_PARTITION = -1;

    private final MemberContext member;
    private final Deque<AcknowledgementBatch> unsent = new ArrayDeque<>();
    private final Set<AcknowledgementBatch> alone = new HashSet<>();

    /** By partition and first offset. */
    private final Map<Integer, NavigableMap<Long, AcknowledgementBatch>> sent = new HashMap<>();

    AcknowledgementSender(MemberContext member) {
        this.member = member;
    }

    /** An empty request that keeps the session's connection open. No other request is sent until it is answered. */
    ShareAcknowledgeRequestData emptyRequest() {
        sent.put(NO_PARTITION, new TreeMap<>());
        return new ShareAcknowledgeRequestData()
                .setGroupId(member.queue().group())
                .setMemberId(member.memberId());
    }

    void add(AcknowledgementBatch acknowledgement) {
        unsent.add(acknowledgement);
    }

    boolean isEmpty() {
        return unsent.isEmpty() && sent.isEmpty();
    }

    /** Whether the request in flight names this record. */
    boolean isInFlight(Place place) {
        return sent.containsKey(place.partition())
                && sent.get(place.partition()).containsKey(place.offset());
    }

    /** The next request, without its epoch; empty if none is due. */
    Optional<ShareAcknowledgeRequestData> next(Uuid topicId, long nowMs) {
        if (!sent.isEmpty() || unsent.isEmpty()) {
            return Optional.empty();
        }
        unsent.removeIf(acknowledgement -> isRefused(acknowledgement, nowMs) || joinsRequest(acknowledgement));
        var topic = new ShareAcknowledgeRequestData.AcknowledgeTopic().setTopicId(topicId);
        sent.forEach((partition, acknowledgements) -> topic.partitions()
                .add(new ShareAcknowledgeRequestData.AcknowledgePartition()
                        .setPartitionIndex(partition)
                        .setAcknowledgementBatches(acknowledgements.values().stream()
                                .map(AcknowledgementSender::batch)
                                .toList())));
        var request = new ShareAcknowledgeRequestData()
                .setGroupId(member.queue().group())
                .setMemberId(member.memberId())
                .setIsRenewAck(inFlight().anyMatch(AcknowledgementBatch::renews));
        request.topics().add(topic);
        return sent.isEmpty() ? Optional.empty() : Optional.of(request);
    }

    private static ShareAcknowledgeRequestData.AcknowledgementBatch batch(AcknowledgementBatch acknowledgement) {
        return new ShareAcknowledgeRequestData.AcknowledgementBatch()
                .setFirstOffset(acknowledgement.first().offset())
                .setLastOffset(acknowledgement.lastOffset())
                .setAcknowledgeTypes(List.of(acknowledgement.type()));
    }

    /** Refuses the acknowledgement if its lease has ended while it waited, and returns whether it did. */
    private boolean isRefused(AcknowledgementBatch acknowledgement, long nowMs) {
        boolean over = acknowledgement
                .lease()
                .filter(lease -> member.leases().holder(lease, nowMs).isEmpty())
                .isPresent();
        if (over) {
            alone.remove(acknowledgement);
            acknowledgement.refuse(QueueErrors.noLease());
        }
        return over;
    }

    private boolean joinsRequest(AcknowledgementBatch acknowledgement) {
        NavigableMap<Long, AcknowledgementBatch> others =
                sent.computeIfAbsent(acknowledgement.first().partition(), _ -> new TreeMap<>());
        boolean fits = others.isEmpty()
                || !(alone.contains(acknowledgement)
                        || alone.contains(others.firstEntry().getValue()));
        return fits && others.putIfAbsent(acknowledgement.first().offset(), acknowledgement) == null;
    }

    void answered(ShareAcknowledgeResponseData response, long nowMs) {
        response.responses()
                .forEach(topic -> topic.partitions().forEach(answer -> {
                    NavigableMap<Long, AcknowledgementBatch> acknowledgements = sent.remove(answer.partitionIndex());
                    Errors error = Errors.forCode(answer.errorCode());
                    if (acknowledgements == null) {
                        return;
                    }
                    if (acknowledgements.size() > 1
                            && (error == Errors.INVALID_RECORD_STATE || error == Errors.INVALID_REQUEST)) {
                        alone.addAll(acknowledgements.values());
                        acknowledgements.descendingMap().values().forEach(unsent::addFirst);
                    } else if (error == Errors.NONE) {
                        acknowledgements
                                .values()
                                .forEach(acknowledgement ->
                                        taken(acknowledgement, response.acquisitionLockTimeoutMs(), nowMs));
                    } else {
                        acknowledgements
                                .values()
                                .forEach(acknowledgement -> refused(acknowledgement, error, answer.errorMessage()));
                    }
                }));
        inFlight()
                .forEach(acknowledgement -> refused(
                        acknowledgement, Errors.UNKNOWN_SERVER_ERROR, "the broker's answer lacks the partition"));
        sent.clear();
    }

    private void taken(AcknowledgementBatch acknowledgement, int lockMs, long nowMs) {
        alone.remove(acknowledgement);
        if (!acknowledgement.renews()) {
            acknowledgement.lease().ifPresent(member.leases()::end);
            acknowledgement.result().complete(0);
        } else if (member.leases().renew(acknowledgement.lease().orElseThrow(), nowMs + lockMs)) {
            acknowledgement.result().complete(lockMs);
        } else {
            acknowledgement.refuse(QueueErrors.noLease());
        }
    }

    private void refused(AcknowledgementBatch acknowledgement, Errors error, @Nullable String message) {
        alone.remove(acknowledgement);
        String words = QueueErrors.messageOf(error, message);
        if (acknowledgement.renews() && error == Errors.INVALID_RECORD_STATE) {
            // A group may forbid renewals, and then the lease goes on.
            acknowledgement.refuse(QueueErrors.notRenewed(words));
            return;
        }
        acknowledgement.lease().ifPresent(member.leases()::end);
        acknowledgement.refuse(
                switch (error) {
                    case INVALID_RECORD_STATE, INVALID_REQUEST -> QueueErrors.leaseOver(words);
                    case UNKNOWN_TOPIC_ID, UNKNOWN_TOPIC_OR_PARTITION ->
                        QueueErrors.leaseOver("the topic was deleted, or the partition has moved");
                    case NOT_LEADER_OR_FOLLOWER, FENCED_LEADER_EPOCH ->
                        QueueErrors.leaseOver("the partition has a new leader, so the record may be delivered again");
                    default ->
                        QueueErrors.nonRetriable(member.queue(), error, message)
                                .orElseGet(() -> QueueErrors.unconfirmed(words));
                });
    }

    /** Fails all acknowledgements, because the session has ended. Those in flight get this refusal. */
    void end(HttpError refusal) {
        inFlight().forEach(acknowledgement -> acknowledgement.refuse(refusal));
        unsent.forEach(acknowledgement -> acknowledgement.refuse(QueueErrors.noLease()));
        sent.clear();
        unsent.clear();
    }

    private Stream<AcknowledgementBatch> inFlight() {
        return sent.values().stream().flatMap(acknowledgements -> acknowledgements.values().stream());
    }
}
