package io.ottla.http.rest.queue;

import io.ottla.clients.BrokerConnection;
import io.ottla.clients.OwnField;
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
 * Takes calls on {@link StoredLease}s to their partitions' leaders, and repeats them while leaders move. They have connections of their
 * own, so neither a waiting fetch nor a byte quota holds them up. One request is in flight to each leader.
 */
final class LeaseCalls {
    /** The acknowledge types beside Kafka's and {@link AcknowledgementBatch#UNUSED}. */
    static final byte GRANT = 101;

    static final byte LOOK = 102;

    /** Leaves a duration to the group's settings. */
    static final int BY_SETTING = -1;

    private static final byte HAS_CALLS = 1;
    private static final int MAX_IN_REQUEST = 2_000;
    private static final long PATIENCE_MS = 15_000;

    private final MemberContext member;
    private final Set<Call> open = new LinkedHashSet<>();
    private final Map<Node, BrokerConnection> connections = new HashMap<>();
    private final Set<Node> busy = new HashSet<>();
    private final Map<Integer, Node> leaders = new HashMap<>();
    private Uuid topicId = Uuid.ZERO_UUID;
    private boolean doubts;

    /** What has come of a call, in the order of the protocol's numbers. */
    enum Status {
        TAKEN,
        EXPIRED,
        USED,
        GONE,
        RENEWAL_FORBIDDEN,
        TOO_MANY_DELAYS,
        TOO_MANY_REASONS
    }

    /** A leader's answer, which is stored. {@code leftMs} is how long the lease runs on. */
    record Answer(Status status, int leftMs) {}

    private static final class Call {
        final StoredLease lease;
        final ShareAcknowledgeRequestData.AcknowledgementBatch batch;
        final CompletableFuture<Answer> answer = new CompletableFuture<>();
        final long giveUpAtMs = MemberContext.nowMs() + PATIENCE_MS;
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

    /** The topic has this id and these leaders now. */
    void follow(Uuid id, Map<Node, Set<Integer>> partitionsByLeader) {
        topicId = id;
        doubts = false;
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

    /** Sends what is due, and gives up what has taken too long. */
    void drive(long nowMs) {
        Map<Node, List<Call>> due = new HashMap<>();
        for (Call call : List.copyOf(open)) {
            Node leader = call.lease.topicId().equals(topicId)
                    ? leaders.get(call.lease.place().partition())
                    : null;
            doubts |= leader == null;
            if (nowMs >= call.giveUpAtMs) {
                refuse(call, QueueErrors.unconfirmed(call.failure));
            } else if (leader != null && nowMs >= call.dueMs && !busy.contains(leader)) {
                due.computeIfAbsent(leader, unused -> new ArrayList<>()).add(call);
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
                                ? member.connections().open(node.host(), node.port())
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
                            failed(calls, QueueErrors.lasting(failure), String.valueOf(failure.getMessage()));
                        });
    }

    private void answered(Map<Integer, List<Call>> sent, ShareAcknowledgeResponseData response) {
        response.responses()
                .forEach(topic -> topic.partitions().forEach(partition -> {
                    List<Call> calls = Optional.ofNullable(sent.remove(partition.partitionIndex()))
                            .orElse(List.of());
                    OwnField.of(partition)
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
                        : QueueErrors.lasting(member.queue(), error, message),
                QueueErrors.words(error, message));
    }

    private void failed(List<Call> calls, Optional<HttpError> lasting, String words) {
        doubts = true;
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

    /** Also refuses the calls that those refusals cause. */
    void refuseAll(HttpError refusal) {
        while (!open.isEmpty()) {
            refuse(open.iterator().next(), refusal);
        }
    }

    /** Whether a leader may have changed. */
    boolean doubts() {
        return doubts && !open.isEmpty();
    }

    boolean isIdle() {
        return open.isEmpty();
    }
}
