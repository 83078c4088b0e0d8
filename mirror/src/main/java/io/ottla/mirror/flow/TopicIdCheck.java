package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.mirror.flow.progress.PartitionProgress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * A running check that topics still have their ids. Consumers and producers do not notice a recreated topic.
 *
 * @param expected the ids by topic name
 * @param byId a lookup of these ids, which takes one round trip
 * @param byName starts a lookup of the names, which takes two round trips but also works before Kafka 3.1
 */
record TopicIdCheck(
        Map<String, String> expected, Future<?> byId, Supplier<Future<Map<String, TopicDescription>>> byName) {
    /** Does not block. Topics with an empty id are not checked. */
    static TopicIdCheck start(Admin admin, Map<String, String> idsByName) {
        Map<String, String> known = new HashMap<>(idsByName);
        known.values().removeIf(String::isEmpty);
        List<Uuid> ids = known.values().stream().map(Uuid::fromString).toList();
        Future<Map<Uuid, TopicDescription>> byId = ids.isEmpty()
                ? CompletableFuture.completedFuture(Map.of())
                : admin.describeTopics(TopicCollection.ofTopicIds(ids)).allTopicIds();
        return new TopicIdCheck(
                known, byId, () -> admin.describeTopics(known.keySet()).allTopicNames());
    }

    /** Waits at most this long for the lookup by id to end in any way. */
    boolean isAnswered(Duration wait) {
        try {
            byId.get(wait.toMillis(), TimeUnit.MILLISECONDS);
            return true;
        } catch (ExecutionException | java.util.concurrent.TimeoutException e) {
            return byId.isDone();
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }

    /** Throws {@link CopyPlan.Outdated} if a topic was deleted or recreated. */
    void await() {
        try {
            result(byId);
        } catch (TimeoutException e) {
            throw e;
        } catch (KafkaException e) {
            if (!matchesByName()) {
                throw new CopyPlan.Outdated();
            }
        }
    }

    private boolean matchesByName() {
        try {
            return result(byName.get()).values().stream()
                    .noneMatch(topic ->
                            PartitionProgress.differ(expected.getOrDefault(topic.name(), ""), Cluster.topicId(topic)));
        } catch (UnknownTopicOrPartitionException e) {
            return false;
        }
    }
}
