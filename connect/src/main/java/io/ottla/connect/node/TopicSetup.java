package io.ottla.connect.node;

import static io.ottla.clients.KafkaResults.result;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/** Creates and checks the internal topics. */
record TopicSetup(Admin admin, ConnectSettings settings) {
    private static final String POLICY = "cleanup.policy";
    static final int DEFAULT_REPLICAS = 3;
    /** Small segments let compaction keep up with heartbeats and statuses. */
    private static final String SEGMENT_BYTES = "8388608";

    /** The partitions of a store's topic, which is created if necessary. A default of 1 partition is also the limit. */
    List<TopicPartition> ensure(String store, int defaultPartitions) {
        String name = settings.topic(store);
        int count;
        try {
            count = check(name);
        } catch (UnknownTopicOrPartitionException missing) {
            count = create(store, defaultPartitions);
        }
        if (defaultPartitions == 1 && count != 1) {
            throw new ConfigException(
                    "topic " + name + " has " + count + " partitions; " + store + ".storage.topic needs exactly one");
        }
        return IntStream.range(0, count)
                .mapToObj(partition -> new TopicPartition(name, partition))
                .toList();
    }

    private int check(String name) {
        int count = result(admin.describeTopics(List.of(name)).allTopicNames())
                .values()
                .iterator()
                .next()
                .partitions()
                .size();
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
        ConfigEntry policy = result(admin.describeConfigs(List.of(topic)).all())
                .values()
                .iterator()
                .next()
                .get(POLICY);
        if (policy != null && !"compact".equals(policy.value())) {
            throw new ConfigException(
                    "topic " + name + " has cleanup.policy=" + policy.value() + "; set it to compact");
        }
        return count;
    }

    private int create(String store, int defaultPartitions) {
        String name = settings.topic(store);
        Map<String, String> config = settings.topicSettings(store);
        config.remove("topic");
        int partitions = take(config, "partitions", defaultPartitions);
        int replicas = take(config, "replication.factor", defaultReplicas(store));
        config.put(POLICY, "compact");
        config.putIfAbsent("segment.bytes", SEGMENT_BYTES);
        // A hosted Kafka may refuse the setting.
        if (store.equals("config") && !settings.namesCluster()) {
            config.putIfAbsent("flush.messages", "1");
        }
        NewTopic topic = new NewTopic(name, defaultPartitions == 1 ? 1 : partitions, (short) replicas).configs(config);
        try {
            return result(admin.createTopics(List.of(topic)).numPartitions(name));
        } catch (TopicExistsException byAnotherNode) {
            return check(name);
        }
    }

    private int defaultReplicas(String store) {
        int replicas = Math.min(DEFAULT_REPLICAS, registeredBrokers());
        return store.equals("placement")
                ? take(settings.topicSettings("config"), "replication.factor", replicas)
                : replicas;
    }

    /** Brokers that are down count too, because another cluster's topic keeps its replication factor. */
    private int registeredBrokers() {
        try {
            return result(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                            .nodes())
                    .size();
        } catch (UnsupportedVersionException beforeKafka4) {
            return result(admin.describeCluster().nodes()).size();
        }
    }

    private static int take(Map<String, String> config, String name, int fallback) {
        String value = config.remove(name);
        return value == null || value.isEmpty() ? fallback : Integer.parseInt(value);
    }
}
