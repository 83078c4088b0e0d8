package io.ottla.http.rest.stream;

import io.ottla.http.rest.kafka.KafkaClients;
import io.ottla.http.rest.stream.position.Position;
import io.ottla.http.rest.stream.position.TopicBounds;
import io.ottla.web.Futures;
import io.ottla.web.endpoint.HttpError;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.TopicConfig;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;

/**
 * Asks the cluster where partitions begin and end, as the node. Callers with the same question share the next lookup, so that a
 * thousand streams open with a few requests, and no answer is older than its call. Thread-safe.
 */
public final class BoundsLookups {
    private final KafkaClients kafka;

    /** The running lookups, each with the one that follows it, if any. Open requests bound it. */
    private final Map<Question, @Nullable CompletableFuture<TopicBounds>> running = new HashMap<>();

    private record Question(String topic, Set<Integer> partitions, IsolationLevel isolation) {}

    /** Lookups through the proxy's own clients. */
    public BoundsLookups(KafkaClients kafka) {
        this.kafka = kafka;
    }

    /**
     * The bounds of a topic. The caller's rights must have been checked.
     *
     * @param partitions empty for all
     */
    public CompletionStage<TopicBounds> of(String topic, Set<Integer> partitions, IsolationLevel isolation) {
        Question question = new Question(topic, partitions, isolation);
        synchronized (running) {
            if (running.containsKey(question)) {
                return running.computeIfAbsent(question, next -> new CompletableFuture<>());
            }
            running.put(question, null);
        }
        CompletableFuture<TopicBounds> answer = new CompletableFuture<>();
        start(question, answer);
        return answer;
    }

    private void start(Question question, CompletableFuture<TopicBounds> answer) {
        var _ = CompletableFuture.completedFuture(question)
                .thenCompose(this::ask)
                .whenComplete((bounds, failure) -> {
                    CompletableFuture<TopicBounds> next;
                    synchronized (running) {
                        next = running.remove(question);
                        if (next != null) {
                            running.put(question, null);
                        }
                    }
                    if (next != null) {
                        start(question, next);
                    }
                    if (failure == null) {
                        answer.complete(bounds);
                    } else {
                        answer.completeExceptionally(failure);
                    }
                });
    }

    private CompletionStage<TopicBounds> ask(Question question) {
        String topic = question.topic();
        return kafka.ask(admin -> admin.describeTopics(List.of(topic)).allTopicNames())
                .thenCompose(found -> {
                    TopicDescription description = Objects.requireNonNull(found.get(topic));
                    Collection<Integer> wanted =
                            wanted(question, description.partitions().size());
                    var first = offsets(topic, wanted, OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED);
                    var readable = offsets(topic, wanted, OffsetSpec.latest(), question.isolation());
                    var end = offsets(topic, wanted, OffsetSpec.latest(), IsolationLevel.READ_UNCOMMITTED);
                    var tombstones = tombstoneMs(topic);
                    return first.thenCompose(
                                    from -> readable.thenCombine(end, (upTo, last) -> ranges(from, upTo, last)))
                            .thenCombine(
                                    tombstones,
                                    (ranges, ms) -> new TopicBounds(topic, description.topicId(), ranges, ms));
                });
    }

    /** Empty also where another cluster does not let the proxy see the settings. */
    private CompletionStage<OptionalLong> tombstoneMs(String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return kafka.ask(admin -> admin.describeConfigs(List.of(resource)).all())
                .thenApply(found -> {
                    Config config = Objects.requireNonNull(found.get(resource));
                    return config.get(TopicConfig.CLEANUP_POLICY_CONFIG)
                                    .value()
                                    .contains(TopicConfig.CLEANUP_POLICY_COMPACT)
                            ? OptionalLong.of(Long.parseLong(config.get(TopicConfig.DELETE_RETENTION_MS_CONFIG)
                                    .value()))
                            : OptionalLong.empty();
                })
                .exceptionallyCompose(failure -> Futures.unwrap(failure) instanceof AuthorizationException
                        ? CompletableFuture.completedFuture(OptionalLong.empty())
                        : CompletableFuture.failedFuture(failure));
    }

    private static Collection<Integer> wanted(Question question, int count) {
        for (int partition : question.partitions()) {
            if (partition < 0 || partition >= count) {
                throw HttpError.of(
                        404, "Partition " + partition + " of topic " + question.topic() + " cannot be found.");
            }
        }
        return question.partitions().isEmpty()
                ? IntStream.range(0, count).boxed().toList()
                : question.partitions();
    }

    /** The three answers are of different moments. */
    private static SortedMap<Integer, TopicBounds.Range> ranges(
            Map<Integer, ListOffsetsResultInfo> first,
            Map<Integer, ListOffsetsResultInfo> readable,
            Map<Integer, ListOffsetsResultInfo> end) {
        SortedMap<Integer, TopicBounds.Range> ranges = new TreeMap<>();
        first.forEach((partition, from) -> {
            long upTo = Math.max(
                    from.offset(), readable.getOrDefault(partition, from).offset());
            ListOffsetsResultInfo last = end.getOrDefault(partition, from);
            ranges.put(
                    partition,
                    new TopicBounds.Range(
                            from.offset(),
                            upTo,
                            Math.max(upTo, last.offset()),
                            last.leaderEpoch().orElse(Position.NO_EPOCH)));
        });
        return ranges;
    }

    /** The first offset of this time or later, for the partitions that have one. */
    CompletionStage<Map<Integer, Long>> atTime(TopicBounds bounds, long millis) {
        return offsets(
                        bounds.name(),
                        bounds.partitions().keySet(),
                        OffsetSpec.forTimestamp(millis),
                        IsolationLevel.READ_UNCOMMITTED)
                .thenApply(found -> found.entrySet().stream()
                        .filter(one -> one.getValue().offset() >= 0)
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, one -> one.getValue().offset())));
    }

    private CompletionStage<Map<Integer, ListOffsetsResultInfo>> offsets(
            String topic, Collection<Integer> partitions, OffsetSpec which, IsolationLevel isolation) {
        Map<TopicPartition, OffsetSpec> wanted = new HashMap<>();
        partitions.forEach(partition -> wanted.put(new TopicPartition(topic, partition), which));
        return kafka.ask(admin -> admin.listOffsets(wanted, new ListOffsetsOptions(isolation))
                        .all())
                .thenApply(answer -> answer.entrySet().stream()
                        .collect(Collectors.toMap(one -> one.getKey().partition(), Map.Entry::getValue)));
    }
}
