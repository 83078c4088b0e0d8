package io.ottla.clients.read;

import io.ottla.clients.BrokerConnections;
import io.ottla.clients.RetryPauses;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.jspecify.annotations.Nullable;

/** Who leads the partitions of a reader. It asks the cluster only when it has a doubt, and creates no topic. */
final class Leaders {
    static final int TIMEOUT_MS = 5_000;
    static final long RETRY_MS = 100;
    private static final long LONGEST_RETRY_MS = 1_000;
    private static final long RECOUNT_MS = 2_000;

    /** A broker may hear of a new topic after its reader has. */
    private static final int MISSES_UNTIL_MISSING = 4;

    private final BrokerConnections connections;
    private final Consumer<KafkaException> refused;
    private final Map<String, Uuid> expected = new HashMap<>();
    private Map<TopicPartition, Leader> known = Map.of();
    private Map<String, Integer> misses = new HashMap<>();
    private Map<String, Integer> partitionCounts = Map.of();
    private Map<String, Uuid> ids = Map.of();

    /** When the cluster was asked for the counts. */
    private long countedMs = Long.MIN_VALUE;

    private RetryPauses pauses = pauses();
    private boolean doubts;
    private boolean asking;
    private long earliestMs = Long.MIN_VALUE;
    private long calmSinceMs = Long.MIN_VALUE;

    /** The leader of a partition in one epoch. */
    record Leader(Node node, Optional<Integer> epoch, Uuid topicId) {}

    /** {@code refused} is told of failures that a retry does not mend. */
    Leaders(BrokerConnections connections, Consumer<KafkaException> refused) {
        this.connections = connections;
        this.refused = refused;
    }

    private static RetryPauses pauses() {
        return new RetryPauses(RETRY_MS, LONGEST_RETRY_MS);
    }

    /** Null if none is known. That is a doubt. */
    @Nullable
    Leader of(TopicPartition partition) {
        Leader leader = known.get(partition);
        boolean fits = leader != null && accepts(partition.topic(), leader.topicId());
        doubts |= !fits;
        return fits ? leader : null;
    }

    void expect(String topic, Uuid id) {
        if (!id.equals(expected.put(topic, id))) {
            misses.remove(topic);
        }
    }

    /** Forgets the ids of the topics that are no longer read. */
    void expectOnly(Collection<TopicPartition> read) {
        if (!expected.isEmpty()) {
            expected.keySet().retainAll(read.stream().map(TopicPartition::topic).collect(Collectors.toSet()));
        }
    }

    Optional<Uuid> topicId(String topic) {
        return Optional.ofNullable(ids.get(topic)).filter(id -> !id.equals(Uuid.ZERO_UUID));
    }

    boolean accepts(String topic, Uuid id) {
        return expected.getOrDefault(topic, id).equals(id);
    }

    void doubt() {
        doubts = true;
    }

    boolean isMissing(String topic) {
        return misses.getOrDefault(topic, 0) >= MISSES_UNTIL_MISSING;
    }

    /** 0 if none is known. An old count is a doubt. */
    int partitionCount(String topic, long nowMs) {
        doubts |= !asking && countedMs < nowMs - RECOUNT_MS;
        return accepts(topic, ids.getOrDefault(topic, Uuid.ZERO_UUID)) ? partitionCounts.getOrDefault(topic, 0) : 0;
    }

    /** A topic that is read anew may have been created since. */
    void forgetMisses(String topic) {
        if (isMissing(topic)) {
            misses.remove(topic);
        }
    }

    void drive(Collection<TopicPartition> partitions, long nowMs) {
        if (!doubts || asking || nowMs < earliestMs || partitions.isEmpty()) {
            return;
        }
        if (nowMs >= calmSinceMs) {
            pauses = pauses();
        }
        doubts = false;
        asking = true;
        List<String> topics =
                partitions.stream().map(TopicPartition::topic).distinct().toList();
        connections
                .any()
                .send(
                        new MetadataRequest.Builder(topics, false),
                        TIMEOUT_MS,
                        MetadataResponse.class,
                        response -> read(response, nowMs),
                        this::failed);
    }

    private void failed(KafkaException failure) {
        doubts = true;
        pause();
        if (!(failure instanceof RetriableException)) {
            refused.accept(failure);
        }
    }

    private void pause() {
        asking = false;
        earliestMs = FetchingReader.nowMs() + pauses.nextMs();
        calmSinceMs = earliestMs + LONGEST_RETRY_MS;
    }

    private void read(MetadataResponse response, long askedMs) {
        connections.learn(response.brokers());
        Map<TopicPartition, Leader> leaders = new HashMap<>();
        Map<String, Integer> missed = new HashMap<>();
        Map<String, Integer> counts = new HashMap<>();
        Map<String, Uuid> found = new HashMap<>();
        for (MetadataResponse.TopicMetadata topic : response.topicMetadata()) {
            counts.put(topic.topic(), topic.partitionMetadata().size());
            found.put(topic.topic(), topic.topicId());
            if (topic.error() == Errors.UNKNOWN_TOPIC_OR_PARTITION
                    || (topic.error() == Errors.NONE && !accepts(topic.topic(), topic.topicId()))) {
                missed.put(topic.topic(), misses.getOrDefault(topic.topic(), 0) + 1);
            } else if (topic.error() == Errors.TOPIC_AUTHORIZATION_FAILED) {
                refused.accept(new TopicAuthorizationException(Set.of(topic.topic())));
            } else if (topic.error() == Errors.INVALID_TOPIC_EXCEPTION) {
                refused.accept(topic.error().exception("Invalid topic: " + topic.topic()));
            }
            for (MetadataResponse.PartitionMetadata partition : topic.partitionMetadata()) {
                partition
                        .leaderId
                        .map(response.brokersById()::get)
                        .ifPresent(node -> leaders.put(
                                partition.topicPartition, new Leader(node, partition.leaderEpoch, topic.topicId())));
            }
        }
        boolean hasNews = !known.keySet().containsAll(leaders.keySet());
        known = leaders;
        misses = missed;
        partitionCounts = counts;
        ids = found;
        countedMs = askedMs;
        pause();
        if (hasNews) {
            // A reader that goes from topic to topic is no retry.
            earliestMs = Long.MIN_VALUE;
            pauses = pauses();
        }
    }
}
