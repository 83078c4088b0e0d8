package io.ottla.http.rest.queue;

import io.ottla.clients.BrokerConnection;
import io.ottla.limits.conventions.OwnField;
import io.ottla.web.endpoint.HttpError;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ShareAcknowledgeRequest;
import org.apache.kafka.common.requests.ShareAcknowledgeResponse;
import org.jspecify.annotations.Nullable;

/**
 * Sends calls on {@link StoredLease}s to their partitions' leaders, and retries them while leaders move. The calls have their own
 * connections, so neither a waiting fetch nor a byte quota delays them. One request is in flight to each leader.
 */
final class LeaseCalls {
    /** The acknowledge types beside Kafka's and {@link AcknowledgementBatch#UNUSED}. */
    static final byte GRANT = 101;

    static final byte LOOK = 102;

    /** Leaves a duration to the group's settings. */
    static final int BY_SETTING = -1;

    private static final byte HAS_CALLS = 1;
    private static final int MAX_IN_REQUEST = 2_000;
    private static final long TIMEOUT_MS = 15_000;

    private final MemberContext member;
    private final Set<Call> open = new LinkedHashSet<>();
    private final Map<Node, BrokerConnection> connections = new HashMap<>();
    private final Set<Node> busy = new HashSet<>();
    private final Map<Integer, Node> leaders = new HashMap<>();
    private Uuid topicId = Uuid.ZERO_UUID;
    private boolean needsNewLeaders;

    /** The result of a call, in the order of the protocol's numbers. */
    enum Status {
        TAKEN,
        EXPIRED,
        USED,
        GONE,
        RENEWAL_FORBIDDEN,
        /** No leader sends this number. */
        UNUSED,
        TOO_MANY_REASONS
    }

    /** A leader's answer, after it has stored the result. {@code leftMs} is the remaining time of the lease. */
    record Answer(Status status, int leftMs) {}

    private static final class Call {
        final StoredLease lease;
        final ShareAcknowledgeRequestData.AcknowledgementBatch batch;
        final CompletableFuture<Answer> answer = new CompletableFuture<>();
        final long giveUpAtMs = MemberContext.nowMs() + TIMEOUT_MS;
        long dueMs = Long.MIN_VALUE;
        String failure = "the partition has no leader";

        Call(StoredLease lease, ShareAcknowledgeRequestData.AcknowledgementBatch batch) {
            this.lease = lease;
            this.batch = batch;
        }
    }

    LeaseCalls(MemberContext member) {
        this.member = member;
    }

    /** The answer comes on the member's thread. It fails with an {@link HttpError}. */
    CompletableFuture<Answer> send(StoredLease lease, byte type, int durationMs, String reason) {
        byte[] text = reason.getBytes(StandardCharsets.UTF_8);
        byte[] field = new byte[Long.BYTES + Integer.BYTES + text.length];
        ByteBuffer.wrap(field).putLong(lease.number()).putInt(durationMs).put(text);
        var batch = new ShareAcknowledgeRequestData.AcknowledgementBatch()
                .setFirstOffset(lease.place().offset())
                .setLastOffset(lease.place().offset())
                .setAcknowledgeTypes(List.of(type));
        Call call = new Call(lease, OwnField.put(batch, field));
        open.add(call);
        return call.answer;
    }

    /** Takes the topic's current id and leaders. Calls for an earlier topic of the same name fail. */
    void setLeaders(Uuid id, Map<Node, Set<Integer>> partitionsByLeader) {
        topicId = id;
        needsNewLeaders = false;
        leaders.clear();
        partitionsByLeader.forEach((leader, partitions) -> partitions.forEach(one -> leaders.put(one, leader)));
        connections.entrySet().removeIf(known -> {
            boolean unused = !partitionsByLeader.containsKey(known.getKey());
            if (unused) {
                known.getValue().close();
            }
            return unused;
        });
        List.copyOf(open).stream()
                .filter(call -> !call.lease.topicId().equals(id))
                .forEach(call -> refuse(call, QueueErrors.leaseOver("the topic was deleted")));
    }

    /** Sends the calls that are due, and fails those that have timed out. */
    void step(long nowMs) {
        Map<Node, List<Call>> due = new HashMap<>();
        for (Call call : List.copyOf(open)) {
            Node leader = call.lease.topicId().equals(topicId)
                    ? leaders.get(call.lease.place().partition())
                    : null;
            needsNewLeaders |= leader == null;
            if (nowMs >= call.giveUpAtMs) {
                refuse(call, QueueErrors.unconfirmed(call.failure));
            } else if (leader != null && nowMs >= call.dueMs && !busy.contains(leader)) {
                due.computeIfAbsent(leader, _ -> new ArrayList<>()).add(call);
            }
        }
        due.forEach((leader, calls) -> send(leader, calls.subList(0, Math.min(MAX_IN_REQUEST, calls.size()))));
    }

    private void send(Node leader, List<Call> calls) {
        Map<Integer, List<Call>> byPartition = calls.stream()
                .collect(Collectors.groupingBy(call -> call.lease.place().partition()));
        var topic = new ShareAcknowledgeRequestData.AcknowledgeTopic().setTopicId(topicId);
        byPartition.forEach((partition, some) -> topic.partitions()
                .add(new ShareAcknowledgeRequestData.AcknowledgePartition()
                        .setPartitionIndex(partition)
                        .setAcknowledgementBatches(
                                some.stream().map(call -> call.batch).toList())));
        var request = new ShareAcknowledgeRequestData()
                .setGroupId(member.queue().group())
                .setMemberId(member.memberId());
        request.topics().add(topic);
        calls.forEach(call -> call.dueMs = Long.MAX_VALUE);
        busy.add(leader);
        connections
                .compute(
                        leader,
                        (node, known) -> known == null || known.failure().isPresent()
                                ? member.connections().open(node)
                                : known)
                .send(
                        new ShareAcknowledgeRequest.Builder(OwnField.put(request, HAS_CALLS)),
                        MemberContext.SHORT_TIMEOUT_MS,
                        ShareAcknowledgeResponse.class,
                        response -> {
                            busy.remove(leader);
                            answered(byPartition, response.data());
                        },
                        failure -> {
                            busy.remove(leader);
                            failed(calls, QueueErrors.nonRetriable(failure), String.valueOf(failure.getMessage()));
                        });
    }

    private void answered(Map<Integer, List<Call>> sent, ShareAcknowledgeResponseData response) {
        response.responses()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    List<Call> calls = Optional.ofNullable(sent.remove(partition.partitionIndex()))
                            .orElse(List.of());
                    OwnField.of(partition, 0)
                            .ifPresentOrElse(
                                    in -> calls.forEach(call -> {
                                        open.remove(call);
                                        call.answer.complete(new Answer(Status.values()[in.get()], in.getInt()));
                                    }),
                                    () -> failed(
                                            calls, Errors.forCode(partition.errorCode()), partition.errorMessage()));
                }));
        sent.values().forEach(calls -> failed(calls, Errors.forCode(response.errorCode()), response.errorMessage()));
    }

    /** A share partition that finds no state ends with UNKNOWN_SERVER_ERROR. */
    private void failed(List<Call> calls, Errors error, @Nullable String message) {
        failed(
                calls,
                error == Errors.UNKNOWN_SERVER_ERROR
                        ? Optional.of(
                                QueueErrors.leaseOver("the group was deleted, or the leader's log names a failure"))
                        : QueueErrors.nonRetriable(member.queue(), error, message),
                QueueErrors.messageOf(error, message));
    }

    private void failed(List<Call> calls, Optional<HttpError> lasting, String words) {
        needsNewLeaders = true;
        for (Call call : calls) {
            call.failure = words;
            call.dueMs = MemberContext.nowMs() + MemberContext.RETRY_MS;
            lasting.ifPresent(refusal -> refuse(call, refusal));
        }
    }

    private void refuse(Call call, HttpError refusal) {
        open.remove(call);
        call.answer.completeExceptionally(refusal);
    }

    /** Fails all open calls, and also those that their callbacks send meanwhile. */
    void refuseAll(HttpError refusal) {
        while (!open.isEmpty()) {
            refuse(open.iterator().next(), refusal);
        }
    }

    /** Whether a call has failed or has no leader, so that the metadata should be read again. */
    boolean needsNewLeaders() {
        return needsNewLeaders && !open.isEmpty();
    }

    boolean isIdle() {
        return open.isEmpty();
    }
}
