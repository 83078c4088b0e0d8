package io.ottla.protocol.api.streams;

import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.coordinators.group.state.streams.StreamsStatus;
import io.ottla.coordinators.group.state.streams.Topology;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.LaterReply;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.topic.TopicCreations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicCollection;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Creates the internal topics of streams groups, with the rights, rules and quota of a CreateTopics request by the member. A heartbeat
 * does not wait for them: a later one tells what went wrong. Usable from any thread.
 */
final class StreamsTopicCreation {
    private static final Duration CREATION_TIMEOUT = Duration.ofSeconds(30);

    /** All members of a group ask for the same topics, and the controller is asked once in this time. */
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final int MAX_ATTEMPTS = 10_000;

    private record Attempt(long startedNanos, Optional<String> failure) {}

    private final Broker broker;

    /** By topic, the oldest first. */
    private final Map<String, Attempt> attempts = new LinkedHashMap<>();

    StreamsTopicCreation(Broker broker) {
        this.broker = broker;
    }

    /** Begins to create the topics. Returns a sentence about those that have failed, or an empty string. */
    String create(ClusterView cluster, RequestContext context, List<Topology.InternalTopic> missing) {
        CreatableTopicCollection wanted = new CreatableTopicCollection();
        missing.forEach(topic -> wanted.add(creatable(topic)));
        TopicCreations creations = new TopicCreations(cluster, wanted);
        creations.applyRules("");
        SortedMap<String, String> failures = new TreeMap<>();
        for (CreatableTopicResult refused : creations.refused()) {
            failure(Errors.forCode(refused.errorCode()), refused.errorMessage())
                    .ifPresent(words -> failures.put(refused.name(), words));
        }
        List<NewTopic> due = new ArrayList<>();
        for (NewTopic topic : creations.accepted()) {
            if (begin(topic.name(), failures)) {
                if (context.quota().admitMutation(topic.partitions())) {
                    due.add(topic);
                } else {
                    end(topic.name(), Errors.THROTTLING_QUOTA_EXCEEDED, "");
                }
            }
        }
        if (!due.isEmpty()) {
            send(context, due);
        }
        List<String> named = failures.entrySet().stream()
                .map(entry -> entry.getKey() + " (" + entry.getValue() + ")")
                .toList();
        return named.isEmpty() ? "" : " These cannot be created: " + StreamsStatus.some(named) + ".";
    }

    private void send(RequestContext cause, List<NewTopic> topics) {
        var _ = broker.controller()
                .createAutomatically(cause.author(broker), topics, CREATION_TIMEOUT)
                .whenComplete((changed, failure) -> {
                    if (failure == null) {
                        changed.results().forEach(result -> end(result.key(), result.error(), result.message()));
                    } else {
                        Errors error = LaterReply.errorOf(ApiKeys.STREAMS_GROUP_HEARTBEAT, failure);
                        topics.forEach(topic -> end(topic.name(), error, ""));
                    }
                });
    }

    /** Whether an attempt is due. Adds the failure of the last one. */
    private synchronized boolean begin(String topic, Map<String, String> failures) {
        long now = System.nanoTime();
        Attempt last = attempts.get(topic);
        Optional<String> failure =
                last == null || now - last.startedNanos > CREATION_TIMEOUT.toNanos() ? Optional.empty() : last.failure;
        failure.ifPresent(words -> failures.put(topic, words));
        if (last != null && now - last.startedNanos < RETRY_NANOS) {
            return false;
        }
        attempts.remove(topic);
        attempts.put(topic, new Attempt(now, failure));
        if (attempts.size() > MAX_ATTEMPTS) {
            attempts.remove(attempts.keySet().iterator().next());
        }
        return true;
    }

    private synchronized void end(String topic, Errors error, String message) {
        attempts.computeIfPresent(topic, (name, attempt) -> new Attempt(attempt.startedNanos, failure(error, message)));
    }

    private static Optional<String> failure(Errors error, @Nullable String message) {
        if (error == Errors.NONE || error == Errors.TOPIC_ALREADY_EXISTS) {
            return Optional.empty();
        }
        if (error == Errors.TOPIC_AUTHORIZATION_FAILED) {
            return Optional.of("the caller lacks the right CREATE");
        }
        return Optional.of(message == null || message.isEmpty() ? error.message() : message);
    }

    private static CreatableTopic creatable(Topology.InternalTopic topic) {
        CreatableTopic creatable = new CreatableTopic()
                .setName(topic.name())
                .setNumPartitions(topic.partitions())
                .setReplicationFactor((short) (topic.replicationFactor() == 0 ? -1 : topic.replicationFactor()));
        topic.configs()
                .forEach((name, value) -> creatable
                        .configs()
                        .add(new CreatableTopicConfig().setName(name).setValue(value)));
        return creatable;
    }
}
