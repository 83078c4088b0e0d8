package io.ottla.http.rest.queue;

import io.ottla.clients.RetryPauses;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;

/** Reads the id and the leaders of a member's topic, every 2 s and after failures. */
final class TopicLeaders {
    private static final long REFRESH_MS = 2_000;

    /** A topic is unknown only after so many answers without it, because a broker may learn of a new topic later than the worker. */
    private static final int MISSES_UNTIL_UNKNOWN = 5;

    private final MemberContext member;
    private final BiConsumer<Uuid, Map<Node, Set<Integer>>> found;
    private RetryPauses unreachable = pauses();
    private Optional<String> trouble = Optional.of("the cluster has not answered yet");
    private boolean exists;
    private boolean inFlight;
    private long earliestMs;
    private long dueMs = Long.MIN_VALUE;
    private int misses;

    /** {@code found} gets the topic's id and the partitions of each leader. */
    TopicLeaders(MemberContext member, BiConsumer<Uuid, Map<Node, Set<Integer>>> found) {
        this.member = member;
        this.found = found;
    }

    boolean exists() {
        return exists;
    }

    /** Why some partitions have no known leader. */
    Optional<String> trouble() {
        return trouble;
    }

    /** Brings the next read forward, because a leader may have changed. */
    void refreshSoon() {
        dueMs = Math.min(dueMs, earliestMs);
    }

    void step(long nowMs) {
        if (!inFlight && nowMs >= dueMs) {
            inFlight = true;
            member.connections()
                    .any()
                    .send(
                            new MetadataRequest.Builder(List.of(member.queue().topic()), false),
                            MemberContext.SHORT_TIMEOUT_MS,
                            MetadataResponse.class,
                            response -> answered(read(response), MemberContext.RETRY_MS),
                            this::failed);
        }
    }

    private static RetryPauses pauses() {
        return new RetryPauses(MemberContext.RETRY_MS, REFRESH_MS);
    }

    private void failed(KafkaException failure) {
        answered(Optional.of(member.failed(failure)), unreachable.nextMs());
    }

    private void answered(Optional<String> newTrouble, long pauseMs) {
        inFlight = false;
        trouble = newTrouble;
        earliestMs = MemberContext.nowMs() + pauseMs;
        dueMs = trouble.isPresent() ? earliestMs : earliestMs + REFRESH_MS;
    }

    private Optional<String> read(MetadataResponse response) {
        unreachable = pauses();
        member.connections().learn(response.brokers());
        MetadataResponse.TopicMetadata topic =
                response.topicMetadata().iterator().next();
        exists = topic.error() == Errors.NONE;
        misses = topic.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION ? misses + 1 : 0;
        if (misses >= MISSES_UNTIL_UNKNOWN) {
            misses = 0;
            found.accept(Uuid.ZERO_UUID, Map.of());
            member.refuse().accept(QueueErrors.noTopic(member.queue()));
        }
        if (!exists) {
            return Optional.of(member.failed(topic.error(), null));
        }
        Map<Node, Set<Integer>> leaders = new HashMap<>();
        Optional<String> leaderless = Optional.empty();
        for (MetadataResponse.PartitionMetadata partition : topic.partitionMetadata()) {
            Optional<Node> leader = partition.leaderId.map(response.brokersById()::get);
            if (leader.isPresent()) {
                leaders.computeIfAbsent(leader.get(), _ -> new HashSet<>()).add(partition.partition());
            } else {
                leaderless = Optional.of("partition " + partition.partition() + " has no leader");
            }
        }
        found.accept(topic.topicId(), leaders);
        return leaderless;
    }
}
