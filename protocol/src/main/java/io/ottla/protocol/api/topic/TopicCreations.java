package io.ottla.protocol.api.topic;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.config.RackSettings;
import io.ottla.actors.config.TierSettings;
import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.actors.controller.state.ControllerDefaults;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.ContractRules;
import io.ottla.protocol.api.Repeated;
import io.ottla.protocol.api.RequestQuota;
import io.ottla.protocol.api.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicCollection;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * Splits the topics of a CreateTopics request into those for the controller to decide and those that are invalid on
 * their own.
 */
public final class TopicCreations {
    static final int UNTOLD = -1;

    /**
     * Creates Connect's own topics, whose names a worker file may choose. Anybody can give this id, so it counts only for a
     * caller who could lift the rules.
     */
    private static final String CONNECT_CLIENT = "ottla-connect-topics";

    private final ClusterView cluster;
    private final Map<String, NewTopic> accepted = new LinkedHashMap<>();
    private final List<CreatableTopicResult> refused = new ArrayList<>();

    /** Sorts what was asked for. */
    public TopicCreations(ClusterView cluster, CreatableTopicCollection wanted) {
        this.cluster = cluster;
        for (String name : Repeated.names(wanted, CreatableTopic::name)) {
            refused.add(result(name, Errors.INVALID_REQUEST, Repeated.TOPIC));
        }
        Repeated.without(wanted, CreatableTopic::name).forEach(this::sort);
    }

    /**
     * Refuses the accepted topics that break a rule. Applications create their topics at every start, so one that exists is
     * refused as such.
     */
    public void applyRules(String clientId) {
        if (clientId.equals(CONNECT_CLIENT) && cluster.access().permits(Operation.ALTER_CONFIGS, Resource.CLUSTER)) {
            return;
        }
        for (NewTopic topic : accepted()) {
            String name = topic.name();
            cluster.ruleAgainst(topic).ifPresent(violation -> {
                accepted.remove(name);
                if (cluster.image().topics().topic(name).isPresent()) {
                    refuse(name, Errors.TOPIC_ALREADY_EXISTS, "Topic '" + name + "' already exists.");
                } else {
                    refuse(name, Errors.POLICY_VIOLATION, violation);
                }
            });
        }
    }

    /** Refuses the accepted topics that exceed the quota. A topic that cannot be created costs nothing. */
    void charge(RequestQuota quota, int defaultPartitions) {
        for (NewTopic topic : accepted()) {
            int requested = topic.partitions() == UNTOLD ? defaultPartitions : topic.partitions();
            int partitions = topic.assignments().isEmpty()
                    ? requested
                    : topic.assignments().size();
            boolean possible = cluster.image().topics().topic(topic.name()).isEmpty()
                    && partitions <= ControllerDefaults.MAX_PARTITIONS_PER_REQUEST
                    && Topic.isValid(topic.name())
                    && topic.replicationFactor() <= cluster.image().brokers().size();
            if (possible && !quota.admitMutation(partitions)) {
                accepted.remove(topic.name());
                refuse(topic.name(), Errors.THROTTLING_QUOTA_EXCEEDED, "");
            }
        }
    }

    /** The settings of the accepted topics that do not exist yet. */
    Map<String, Map<String, String>> newSettings() {
        Map<String, Map<String, String>> settings = new HashMap<>();
        accepted.forEach((name, topic) -> settings.put(name, topic.configs()));
        settings.keySet().removeIf(name -> cluster.image().topics().topic(name).isPresent());
        return settings;
    }

    /** Refuses an accepted topic for a fault of its settings. */
    void refuseSettings(String name, String fault) {
        accepted.remove(name);
        refuse(name, Errors.INVALID_CONFIG, fault);
    }

    /** The topics to create. */
    public List<NewTopic> accepted() {
        return List.copyOf(accepted.values());
    }

    /** The topic to create that has this name. */
    NewTopic accepted(String name) {
        NewTopic topic = accepted.get(name);
        if (topic == null) {
            throw new IllegalStateException("topic " + name + " was not to be created");
        }
        return topic;
    }

    /** The results of the others. */
    public List<CreatableTopicResult> refused() {
        return refused;
    }

    /** A result that has nothing but an error. */
    static CreatableTopicResult result(String name, Errors error, String message) {
        return new CreatableTopicResult()
                .setName(name)
                .setErrorCode(error.code())
                .setErrorMessage(Words.of(error, message));
    }

    private void sort(CreatableTopic wanted) {
        String name = wanted.name();
        if (name.equals(Topic.CLUSTER_METADATA_TOPIC_NAME)) {
            refuse(name, Errors.INVALID_REQUEST, "No topic can be called " + name + ": the name is reserved.");
        } else if (!cluster.allowsOnClusterOrTopic(Operation.CREATE, name)) {
            refuse(name, Errors.TOPIC_AUTHORIZATION_FAILED, "");
        } else if (!wanted.assignments().isEmpty() && wanted.numPartitions() != UNTOLD) {
            refuse(
                    name,
                    Errors.INVALID_REQUEST,
                    "The number of partitions must be -1 where their assignments are given.");
        } else if (!wanted.assignments().isEmpty() && wanted.replicationFactor() != UNTOLD) {
            refuse(name, Errors.INVALID_REQUEST, "The replication factor must be -1 where assignments are given.");
        } else {
            sortByParts(wanted);
        }
    }

    private void sortByParts(CreatableTopic wanted) {
        for (int partition : Repeated.names(wanted.assignments(), CreatableReplicaAssignment::partitionIndex)) {
            refuse(
                    wanted.name(),
                    Errors.INVALID_REPLICA_ASSIGNMENT,
                    "Partition " + partition + " is assigned more than once.");
            return;
        }
        Map<String, String> configs = new HashMap<>();
        for (CreatableTopicConfig config : wanted.configs()) {
            if (config.value() == null) {
                refuse(
                        wanted.name(),
                        Errors.INVALID_CONFIG,
                        "Null value not supported for topic configs: " + config.name());
                return;
            }
            configs.put(config.name(), config.value());
        }
        Optional<String> wrong = TopicSettings.findFault(configs)
                .or(() -> TierSettings.findFault(
                        Map.of(), configs, cluster.broker().settings().get()))
                .or(() -> ContractRules.findFault(cluster.image(), wanted.name(), configs))
                .or(() -> RackSettings.findFault(cluster.image(), wanted.name(), configs));
        if (wrong.isPresent()) {
            refuse(wanted.name(), Errors.INVALID_CONFIG, wrong.get());
            return;
        }
        NewTopic topic = new NewTopic(
                wanted.name(), wanted.numPartitions(), wanted.replicationFactor(), assignments(wanted), configs);
        accepted.put(
                wanted.name(),
                InternalTopics.complete(topic, cluster.broker().settings().get(), cluster.image()));
    }

    private static Map<Integer, List<Integer>> assignments(CreatableTopic wanted) {
        Map<Integer, List<Integer>> result = new HashMap<>();
        for (CreatableReplicaAssignment assignment : wanted.assignments()) {
            result.put(assignment.partitionIndex(), assignment.brokerIds());
        }
        return result;
    }

    private void refuse(String name, Errors error, String message) {
        refused.add(result(name, error, message));
    }
}
