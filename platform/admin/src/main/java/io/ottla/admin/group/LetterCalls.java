package io.ottla.admin.group;

import io.ottla.admin.Partitions;
import io.ottla.clients.BrokerConnection;
import io.ottla.clients.BrokerConnections;
import io.ottla.limits.conventions.LetterCall;
import io.ottla.limits.conventions.OwnField;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.errors.LeaderNotAvailableException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareAcknowledgeResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ShareAcknowledgeRequest;
import org.apache.kafka.common.requests.ShareAcknowledgeResponse;
import org.apache.kafka.common.utils.Utils;

/** Sends calls on dead letters to the leaders of their jobs' partitions, and repeats them while leaders move. For one thread. */
final class LetterCalls implements AutoCloseable {
    private static final Duration RETRY_FOR = Duration.ofSeconds(30);
    private static final long PAUSE_MS = 200;

    private final BrokerConnections connections;
    private final Admin admin;
    private final String group;
    private final Map<Node, BrokerConnection> open = new HashMap<>();

    LetterCalls(BrokerConnections connections, Admin admin, String group) {
        this.connections = connections;
        this.admin = admin;
        this.group = group;
    }

    /** The stored answers, in the order of the calls. Blocks. */
    List<LetterCall.Answer> send(TopicIdPartition partition, List<LetterCall> calls) {
        return retrying(() -> {
            try {
                return ask(partition, calls);
            } catch (RetriableException passing) {
                open.values().forEach(BrokerConnection::close);
                open.clear();
                throw passing;
            }
        });
    }

    /** Repeats a request while leaders or coordinators move. Blocks. */
    static <T> T retrying(Supplier<T> request) {
        long beganNs = System.nanoTime();
        while (true) {
            try {
                return request.get();
            } catch (RetriableException passing) {
                if (System.nanoTime() - beganNs > RETRY_FOR.toNanos()) {
                    throw passing;
                }
                pause();
            }
        }
    }

    static void pause() {
        Utils.sleep(PAUSE_MS);
    }

    private List<LetterCall.Answer> ask(TopicIdPartition partition, List<LetterCall> calls) {
        TopicPartitionInfo found = Partitions.of(admin, partition.topic(), List.of(partition.partition()))
                .getFirst();
        if (!Partitions.hasLeader(found)) {
            throw new LeaderNotAvailableException(partition.topicPartition() + " has no leader");
        }
        var topic = new ShareAcknowledgeRequestData.AcknowledgeTopic().setTopicId(partition.topicId());
        topic.partitions()
                .add(new ShareAcknowledgeRequestData.AcknowledgePartition().setPartitionIndex(partition.partition()));
        // No session has this epoch, so a broker that does not know the field refuses the request.
        var request = new ShareAcknowledgeRequestData()
                .setGroupId(group)
                .setMemberId("redrive")
                .setShareSessionEpoch(0);
        request.topics().add(topic);
        ShareAcknowledgeResponseData response = QueueCounts.ask(
                        connections,
                        open.computeIfAbsent(found.leader(), connections::open),
                        new ShareAcknowledgeRequest.Builder(OwnField.put(request, LetterCall.toBytes(calls))),
                        ShareAcknowledgeResponse.class)
                .data();
        if (response.errorCode() == Errors.INVALID_SHARE_SESSION_EPOCH.code()) {
            throw new UnsupportedVersionException(
                    "the leader of " + partition.topicPartition() + " is too old to redrive or dismiss dead letters");
        }
        QueueCounts.require(response.errorCode(), response.errorMessage());
        return LetterCall.Answer.read(OwnField.of(response, calls.size()).orElseThrow());
    }

    @Override
    public void close() {
        connections.close();
    }
}
