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
 * The acknowledgements of one session. One request is in flight at a time, and those that come meanwhile share the next. A broker takes all
 * of a partition's or none. So after a refusal each is sent alone, and one late worker does not fail the others.
 */
final class Verdicts {
    private final MemberContext member;
    private final Deque<Verdict> unsent = new ArrayDeque<>();
    private final Set<Verdict> alone = new HashSet<>();

    /** By partition and first offset. */
    private final Map<Integer, NavigableMap<Long, Verdict>> sent = new HashMap<>();

    Verdicts(MemberContext member) {
        this.member = member;
    }

    void add(Verdict verdict) {
        unsent.add(verdict);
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
        unsent.removeIf(verdict -> isRefused(verdict, nowMs) || joinsRequest(verdict));
        var topic = new ShareAcknowledgeRequestData.AcknowledgeTopic().setTopicId(topicId);
        sent.forEach((partition, verdicts) -> topic.partitions()
                .add(new ShareAcknowledgeRequestData.AcknowledgePartition()
                        .setPartitionIndex(partition)
                        .setAcknowledgementBatches(
                                verdicts.values().stream().map(Verdicts::batch).toList())));
        var request = new ShareAcknowledgeRequestData()
                .setGroupId(member.queue().group())
                .setMemberId(member.memberId())
                .setIsRenewAck(inFlight().anyMatch(Verdict::renews));
        request.topics().add(topic);
        return sent.isEmpty() ? Optional.empty() : Optional.of(request);
    }

    private static ShareAcknowledgeRequestData.AcknowledgementBatch batch(Verdict verdict) {
        return new ShareAcknowledgeRequestData.AcknowledgementBatch()
                .setFirstOffset(verdict.first().offset())
                .setLastOffset(verdict.lastOffset())
                .setAcknowledgeTypes(List.of(verdict.type()));
    }

    /** The lease may have ended while the verdict waited. */
    private boolean isRefused(Verdict verdict, long nowMs) {
        boolean over = verdict.lease()
                .filter(lease -> member.leases().holder(lease, nowMs).isEmpty())
                .isPresent();
        if (over) {
            alone.remove(verdict);
            verdict.refuse(QueueErrors.noLease());
        }
        return over;
    }

    private boolean joinsRequest(Verdict verdict) {
        NavigableMap<Long, Verdict> others =
                sent.computeIfAbsent(verdict.first().partition(), unused -> new TreeMap<>());
        boolean fits = others.isEmpty()
                || !(alone.contains(verdict)
                        || alone.contains(others.firstEntry().getValue()));
        return fits && others.putIfAbsent(verdict.first().offset(), verdict) == null;
    }

    void answered(ShareAcknowledgeResponseData response, long nowMs) {
        response.responses()
                .forEach(topic -> topic.partitions().forEach(answer -> {
                    NavigableMap<Long, Verdict> verdicts = sent.remove(answer.partitionIndex());
                    Errors error = Errors.forCode(answer.errorCode());
                    if (verdicts == null) {
                        return;
                    }
                    if (verdicts.size() > 1
                            && (error == Errors.INVALID_RECORD_STATE || error == Errors.INVALID_REQUEST)) {
                        alone.addAll(verdicts.values());
                        verdicts.descendingMap().values().forEach(unsent::addFirst);
                    } else if (error == Errors.NONE) {
                        verdicts.values()
                                .forEach(verdict -> taken(verdict, response.acquisitionLockTimeoutMs(), nowMs));
                    } else {
                        verdicts.values().forEach(verdict -> refused(verdict, error, answer.errorMessage()));
                    }
                }));
        inFlight()
                .forEach(verdict ->
                        refused(verdict, Errors.UNKNOWN_SERVER_ERROR, "the broker's answer lacks the partition"));
        sent.clear();
    }

    private void taken(Verdict verdict, int lockMs, long nowMs) {
        alone.remove(verdict);
        if (!verdict.renews()) {
            verdict.lease().ifPresent(member.leases()::end);
            verdict.result().complete(0);
        } else if (member.leases().renew(verdict.lease().orElseThrow(), nowMs + lockMs)) {
            verdict.result().complete(lockMs);
        } else {
            verdict.refuse(QueueErrors.noLease());
        }
    }

    private void refused(Verdict verdict, Errors error, @Nullable String message) {
        alone.remove(verdict);
        String words = QueueErrors.words(error, message);
        if (verdict.renews() && error == Errors.INVALID_RECORD_STATE) {
            // A group may forbid renewals, and then the lease goes on.
            verdict.refuse(QueueErrors.notRenewed(words));
            return;
        }
        verdict.lease().ifPresent(member.leases()::end);
        verdict.refuse(
                switch (error) {
                    case INVALID_RECORD_STATE, INVALID_REQUEST -> QueueErrors.leaseOver(words);
                    case UNKNOWN_TOPIC_ID, UNKNOWN_TOPIC_OR_PARTITION ->
                        QueueErrors.leaseOver("the topic was deleted, or the partition has moved");
                    case NOT_LEADER_OR_FOLLOWER, FENCED_LEADER_EPOCH ->
                        QueueErrors.leaseOver("the partition has a new leader, so the record may be delivered again");
                    default ->
                        QueueErrors.lasting(member.queue(), error, message)
                                .orElseGet(() -> QueueErrors.unconfirmed(words));
                });
    }

    /** The session has ended, with this refusal for the request in flight. */
    void end(HttpError refusal) {
        inFlight().forEach(verdict -> verdict.refuse(refusal));
        unsent.forEach(verdict -> verdict.refuse(QueueErrors.noLease()));
        sent.clear();
        unsent.clear();
    }

    private Stream<Verdict> inFlight() {
        return sent.values().stream().flatMap(verdicts -> verdicts.values().stream());
    }
}
