package io.ottla.protocol.api.topic;

import io.ottla.actors.access.Operation;
import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.actors.controller.Controller.TopicResult;
import io.ottla.actors.controller.Controller.TopicsChanged;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.limits.level.Capability;
import io.ottla.limits.logging.RateLimitedLog;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.LaterReply;
import io.ottla.protocol.api.RequestContext;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.LoggerFactory;

/**
 * Creates topics when a client requests their metadata (auto.create.topics.enable).
 *
 * <p>Unlike Kafka, which answers at once that there is no such topic and lets the client ask again, the request waits for
 * its topics: the first send of a client does not have to back off.
 */
public final class AutoTopicCreation {
    /**
     * How long a request waits. Past it the client is told that the topic is unknown and asks again, while the creation
     * goes on.
     */
    private static final Duration CREATION_TIMEOUT = Duration.ofSeconds(2);

    private static final int CLUSTER_DEFAULT = -1;

    private final Broker broker;
    private final Duration patience;
    private final RateLimitedLog violations =
            RateLimitedLog.onceAMinute(LoggerFactory.getLogger(AutoTopicCreation.class)::warn);

    public AutoTopicCreation(Broker broker) {
        this(broker, CREATION_TIMEOUT);
    }

    AutoTopicCreation(Broker broker, Duration patience) {
        this.broker = broker;
        this.patience = patience;
    }

    /**
     * The topics of these names that shall come into being because the caller asked for them.
     *
     * @param refused is told of those that the caller may not create
     */
    Set<String> creatable(ClusterView cluster, Collection<String> names, Map<String, Errors> refused) {
        Set<String> result = new LinkedHashSet<>();
        for (String name : names) {
            if (cluster.image().topics().topic(name).isPresent() || !cluster.showsTopic(name) || !mayExist(name)) {
                continue;
            }
            if (name.equals(ScheduledTopic.NAME)) {
                if (cluster.image().allows(Capability.SCHEDULED_RECORDS)) {
                    result.add(name);
                } else {
                    refused.put(name, Errors.INVALID_TOPIC_EXCEPTION);
                }
            } else if (!cluster.allowsOnClusterOrTopic(Operation.CREATE, name)) {
                refused.put(name, Errors.TOPIC_AUTHORIZATION_FAILED);
            } else if (breaksRule(cluster, name)) {
                refused.put(name, Errors.POLICY_VIOLATION);
            } else {
                result.add(name);
            }
        }
        return result;
    }

    /** A Metadata response has no room for the reason, so it is logged. */
    private boolean breaksRule(ClusterView cluster, String name) {
        Optional<String> violation = cluster.ruleAgainst(newTopic(name));
        violation.ifPresent(
                words -> violations.warn(System.nanoTime(), "a topic is not created automatically: " + words));
        return violation.isPresent();
    }

    private static boolean mayExist(String name) {
        return Topic.isValid(name)
                && !name.equals(Topic.CLUSTER_METADATA_TOPIC_NAME)
                && !name.equals(Topic.SHARE_GROUP_STATE_TOPIC_NAME);
    }

    /** Creates topics; completes with the errors of those that could not be. The stage does not fail. */
    public CompletionStage<Map<String, Errors>> create(RequestContext cause, Collection<String> names) {
        List<NewTopic> topics = names.stream().map(this::newTopic).toList();
        return broker.controller()
                .createAutomatically(cause.author(broker), topics, patience)
                .thenApply(AutoTopicCreation::errors)
                .exceptionally(failure -> errors(names, LaterReply.errorOf(ApiKeys.METADATA, failure)));
    }

    private NewTopic newTopic(String name) {
        return InternalTopics.find(
                        name, broker.settings().get(), broker.metadata().image())
                .orElseGet(() -> new NewTopic(name, CLUSTER_DEFAULT, CLUSTER_DEFAULT, Map.of(), Map.of()));
    }

    private static Map<String, Errors> errors(TopicsChanged changed) {
        Map<String, Errors> result = new HashMap<>();
        for (TopicResult topic : changed.results()) {
            // Another client was faster: the topic is there, which is all that was wanted.
            if (topic.error() != Errors.NONE && topic.error() != Errors.TOPIC_ALREADY_EXISTS) {
                result.put(topic.key(), topic.error());
            }
        }
        return result;
    }

    private static Map<String, Errors> errors(Collection<String> names, Errors failure) {
        Errors error = failure == Errors.REQUEST_TIMED_OUT ? Errors.UNKNOWN_TOPIC_OR_PARTITION : failure;
        Map<String, Errors> result = new HashMap<>();
        names.forEach(name -> result.put(name, error));
        return result;
    }
}
