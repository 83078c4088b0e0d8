package io.ottla.http.rest.queue;

import io.ottla.clients.BrokerConnection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.FindCoordinatorResponseData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FindCoordinatorRequest;
import org.apache.kafka.common.requests.FindCoordinatorResponse;
import org.apache.kafka.common.requests.ShareGroupHeartbeatRequest;
import org.apache.kafka.common.requests.ShareGroupHeartbeatResponse;
import org.jspecify.annotations.Nullable;

/**
 * A member's heartbeats. They make the coordinator create the group and the states of its partitions, and show the group as in use. The
 * member reads all partitions whatever it is assigned, because its workers may be the only ones.
 */
final class Membership {
    private static final int JOIN = 0;
    private static final int LEAVE = -1;

    /** Tells Ottla's coordinator to take no partitions from other members for this one. */
    private static final String RACK = "ottla-rest-proxy";

    private final MemberContext member;
    private @Nullable BrokerConnection coordinator;
    private int epoch = JOIN;
    private boolean assigned;
    private boolean inFlight;
    private long dueMs = Long.MIN_VALUE;
    private String lastFailure = "it has assigned no partition yet";

    Membership(MemberContext member) {
        this.member = member;
    }

    /** Whether the member was given partitions, which shows that their states exist. */
    boolean isAssigned() {
        return assigned;
    }

    /** Whether it is in the group, or a request that may join it is in flight. */
    boolean isMember() {
        return inFlight || epoch != JOIN;
    }

    Optional<String> trouble() {
        return assigned ? Optional.empty() : Optional.of("the group's coordinator is not ready: " + lastFailure);
    }

    /** Sends the next heartbeat if it is due. The first one joins the group. */
    void heartbeatIfDue(long nowMs) {
        if (inFlight || nowMs < dueMs) {
            return;
        }
        inFlight = true;
        if (coordinator == null || coordinator.failure().isPresent()) {
            var request = new FindCoordinatorRequestData()
                    .setKeyType(FindCoordinatorRequest.CoordinatorType.GROUP.id())
                    .setCoordinatorKeys(List.of(member.queue().group()));
            member.connections()
                    .any()
                    .send(
                            new FindCoordinatorRequest.Builder(request),
                            MemberContext.SHORT_TIMEOUT_MS,
                            FindCoordinatorResponse.class,
                            response -> found(response.coordinators().get(0)),
                            failure -> retry(member.failed(failure)));
        } else {
            sendHeartbeat(coordinator, epoch, this::answered);
        }
    }

    /** Leaves the group. The member's leases run on. If the request fails, the coordinator removes the member after its session time-out. */
    void leave() {
        if (inFlight) {
            return;
        }
        if (epoch != JOIN && coordinator != null) {
            inFlight = true;
            sendHeartbeat(coordinator, LEAVE, left -> inFlight = false);
        }
        epoch = JOIN;
        assigned = false;
        dueMs = Long.MIN_VALUE;
    }

    private void found(FindCoordinatorResponseData.Coordinator answer) {
        Errors error = Errors.forCode(answer.errorCode());
        if (error == Errors.NONE) {
            inFlight = false;
            coordinator = member.connections().open(new Node(answer.nodeId(), answer.host(), answer.port()));
        } else {
            retry(member.failed(error, answer.errorMessage()));
        }
    }

    private void sendHeartbeat(
            BrokerConnection connection, int withEpoch, Consumer<ShareGroupHeartbeatResponseData> answered) {
        var request = new ShareGroupHeartbeatRequestData()
                .setGroupId(member.queue().group())
                .setMemberId(member.memberId())
                .setMemberEpoch(withEpoch)
                .setRackId(withEpoch == JOIN ? RACK : null)
                .setSubscribedTopicNames(
                        withEpoch == JOIN ? List.of(member.queue().topic()) : null);
        connection.send(
                new ShareGroupHeartbeatRequest.Builder(request),
                MemberContext.SHORT_TIMEOUT_MS,
                ShareGroupHeartbeatResponse.class,
                response -> answered.accept(response.data()),
                failure -> retry(member.failed(failure)));
    }

    private void answered(ShareGroupHeartbeatResponseData answer) {
        Errors error = Errors.forCode(answer.errorCode());
        if (error == Errors.NONE) {
            inFlight = false;
            epoch = answer.memberEpoch();
            assigned |= answer.assignment() != null
                    && !answer.assignment().topicPartitions().isEmpty();
            dueMs = MemberContext.nowMs() + (assigned ? answer.heartbeatIntervalMs() : MemberContext.RETRY_MS);
            return;
        }
        if (error == Errors.UNKNOWN_MEMBER_ID || error == Errors.FENCED_MEMBER_EPOCH) {
            epoch = JOIN;
        } else if (coordinator != null) {
            coordinator.close();
        }
        retry(member.failed(error, answer.errorMessage()));
    }

    private void retry(String failure) {
        inFlight = false;
        lastFailure = failure;
        dueMs = MemberContext.nowMs() + MemberContext.RETRY_MS;
    }
}
