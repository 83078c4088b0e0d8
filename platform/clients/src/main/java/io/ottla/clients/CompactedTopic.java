package io.ottla.clients;

import static io.ottla.clients.KafkaResults.result;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A compacted topic with one partition, so that all nodes see its records in one order.
 *
 * @param replicas the replication factor; a smaller cluster gets one replica on each broker
 * @param recordBytes the largest key and value, together, that a newly created topic accepts
 * @param durable whether a newly created topic acknowledges only what its disks have
 */
public record CompactedTopic(String name, int replicas, int recordBytes, boolean durable) {
    private static final Logger log = LoggerFactory.getLogger(CompactedTopic.class);
    private static final String CLEANUP_POLICY = "cleanup.policy";
    private static final String MAX_MESSAGE_BYTES = "max.message.bytes";
    private static final int DEFAULT_MAX_MESSAGE_BYTES = 1_048_588;
    private static final int BATCH_OVERHEAD_BYTES = 1_024;

    /**
     * The topic as the cluster has it.
     *
     * @param recordBytes the largest key and value, together, that it accepts
     * @param isNew whether it had to be created
     */
    public record Found(String clusterId, int recordBytes, boolean isNew) {}

    /** A topic that is as durable as the brokers' settings say. */
    public CompactedTopic(String name, int replicas, int recordBytes) {
        this(name, replicas, recordBytes, false);
    }

    /** The only partition. */
    public TopicPartition partition() {
        return new TopicPartition(name, 0);
    }

    /**
     * Creates the topic, or checks the one that somebody else has created. Blocks.
     *
     * @throws IllegalStateException if it exists with several partitions
     */
    public Found ensure(Admin admin) {
        String clusterId = result(admin.describeCluster().clusterId());
        try {
            return new Found(clusterId, check(admin, Duration.ZERO), false);
        } catch (UnknownTopicOrPartitionException missing) {
            return create(admin)
                    ? new Found(clusterId, recordBytes, true)
                    : new Found(clusterId, check(admin, ExistingTopic.RETRY_TIME), false);
        }
    }

    /** Waits up to {@code retryTime} for the brokers to learn of the topic. */
    private int check(Admin admin, Duration retryTime) {
        TopicDescription topic = ask(() -> admin.describeTopics(List.of(name)).allTopicNames(), retryTime)
                .get(name);
        if (topic != null && topic.partitions().size() != 1) {
            throw new IllegalStateException(
                    "topic " + name + " has " + topic.partitions().size() + " partitions, but needs exactly one");
        }
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
        Config config = ask(() -> admin.describeConfigs(List.of(resource)).all(), retryTime)
                .get(resource);
        ConfigEntry policy = config == null ? null : config.get(CLEANUP_POLICY);
        if (policy != null && policy.value().contains("delete")) {
            log.error(
                    "topic {} has cleanup.policy={}: retention will delete its state; set it to compact",
                    name,
                    policy.value());
        }
        ConfigEntry largest = config == null ? null : config.get(MAX_MESSAGE_BYTES);
        return (largest == null ? DEFAULT_MAX_MESSAGE_BYTES : Integer.parseInt(largest.value())) - BATCH_OVERHEAD_BYTES;
    }

    private static <T> T ask(Supplier<KafkaFuture<T>> call, Duration retryTime) {
        return result(ExistingTopic.retry(() -> call.get().toCompletionStage(), found -> true, retryTime)
                .toCompletableFuture());
    }

    private boolean create(Admin admin) {
        int brokers = result(admin.describeCluster().nodes()).size();
        Map<String, String> settings = new HashMap<>();
        settings.put(CLEANUP_POLICY, "compact");
        settings.put(MAX_MESSAGE_BYTES, Integer.toString(recordBytes + BATCH_OVERHEAD_BYTES));
        if (durable) {
            settings.put("flush.messages", "1");
        }
        NewTopic topic = new NewTopic(name, 1, (short) Math.min(replicas, brokers)).configs(settings);
        try {
            result(admin.createTopics(List.of(topic)).all());
            log.info("created topic {} with {} replicas", name, topic.replicationFactor());
            return true;
        } catch (TopicExistsException byAnotherNode) {
            return false;
        }
    }
}
