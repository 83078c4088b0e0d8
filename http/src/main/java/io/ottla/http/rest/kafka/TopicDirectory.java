package io.ottla.http.rest.kafka;

import static java.util.Objects.requireNonNull;

import io.ottla.clients.ExistingTopic;
import io.ottla.schemas.LruCache;
import io.ottla.web.Futures;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * Caches the partition counts of a bounded number of topics for 30 seconds. Creates a missing topic if the cluster has
 * {@code auto.create.topics.enable}; otherwise the producer would block our thread waiting for it, even if it never
 * appears. Ottla's brokers create no topic for the proxy's producer, so a topic whose writes stand still is looked up
 * again. Thread-safe.
 */
public final class TopicDirectory {
    private static final Duration REMEMBERED = Duration.ofSeconds(30);
    private static final Executor AFTER_A_SECOND = CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS);
    private static final int MAX_TOPICS = 10_000;
    private static final String AUTO_CREATE = "auto.create.topics.enable";

    private final KafkaClients kafka;
    private final Clock clock;
    private final LruCache<String, Known> topics = new LruCache<>(MAX_TOPICS);
    private final WaitingWrites writes = new WaitingWrites(AFTER_A_SECOND, this::lookUpAgain);

    /** Looks topics up with these clients. */
    public TopicDirectory(KafkaClients kafka, Clock clock) {
        this.kafka = kafka;
        this.clock = clock;
    }

    private record Known(int partitions, Instant until) {}

    /**
     * The number of partitions of a topic to be written to.
     *
     * @return fails with {@link UnknownTopicOrPartitionException} if it does not exist and is not created
     */
    public CompletionStage<Integer> partitions(String topic) {
        Known known = topics.get(topic);
        if (known != null && clock.instant().isBefore(known.until())) {
            return CompletableFuture.completedFuture(known.partitions());
        }
        return lookUp(topic);
    }

    private CompletionStage<Integer> lookUp(String topic) {
        return described(topic)
                .thenCompose(count -> count.isPresent()
                        ? CompletableFuture.completedFuture(count.get())
                        : autoCreates().thenCompose(does -> does ? create(topic) : unknown(topic)))
                .thenApply(count -> {
                    topics.put(topic, new Known(count, clock.instant().plus(REMEMBERED)));
                    return count;
                });
    }

    /** Forgets a topic: its number of partitions has turned out to be wrong. */
    public void forget(String topic) {
        topics.remove(topic);
    }

    /** Notes a write that begins. If its topic was deleted since it was looked up, the write creates it like a first one. */
    void writing(String topic, CompletableFuture<?> write) {
        writes.add(topic, write);
    }

    /** The write reports a failure itself, when its time is over. */
    private void lookUpAgain(String topic) {
        var _ = CompletableFuture.completedFuture(topic)
                .thenCompose(this::lookUp)
                .whenComplete((count, failure) -> {
                    if (failure != null && Futures.unwrap(failure) instanceof UnknownTopicOrPartitionException) {
                        forget(topic);
                    }
                });
    }

    private CompletionStage<TopicDescription> describe(String topic) {
        return kafka.ask(admin -> admin.describeTopics(List.of(topic)).allTopicNames())
                .thenApply(found -> requireNonNull(found.get(topic)));
    }

    private CompletionStage<Integer> partitionsOfExisting(String topic) {
        return ExistingTopic.describe(() -> describe(topic), 1)
                .thenApply(found -> found.partitions().size());
    }

    private CompletionStage<Optional<Integer>> described(String topic) {
        return describe(topic).handle((found, failure) -> {
            if (failure == null) {
                return Optional.of(found.partitions().size());
            }
            if (Futures.unwrap(failure) instanceof UnknownTopicOrPartitionException) {
                return Optional.empty();
            }
            throw new CompletionException(Futures.unwrap(failure));
        });
    }

    private CompletionStage<Integer> create(String topic) {
        var created = kafka.admin().createTopics(List.of(new NewTopic(topic, Optional.empty(), Optional.empty())));
        return kafka.ask(admin -> created.all())
                // Without DESCRIBE_CONFIGS, the response lacks the number of partitions.
                .thenCompose(done -> kafka.ask(admin -> created.numPartitions(topic))
                        .exceptionallyCompose(hidden -> partitionsOfExisting(topic)))
                .exceptionallyCompose(failure -> Futures.unwrap(failure) instanceof TopicExistsException
                        ? partitionsOfExisting(topic)
                        : CompletableFuture.failedFuture(Futures.unwrap(failure)));
    }

    private CompletionStage<Boolean> autoCreates() {
        return kafka.ask(admin -> admin.describeCluster().nodes())
                .thenCompose(nodes -> {
                    Node any = nodes.iterator().next();
                    ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(any.id()));
                    return kafka.asProxy()
                            .ask(admin -> admin.describeConfigs(List.of(broker))
                                    .values()
                                    .get(broker));
                })
                .thenApply(config -> {
                    ConfigEntry setting = config.get(AUTO_CREATE);
                    return setting != null && Boolean.parseBoolean(setting.value());
                });
    }

    private static CompletionStage<Integer> unknown(String topic) {
        return CompletableFuture.failedFuture(
                new UnknownTopicOrPartitionException("topic " + topic + " does not exist"));
    }
}
