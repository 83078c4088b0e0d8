package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.clients.ClusterClients;
import io.ottla.clients.TopicState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** One job's clients of one cluster. Closing it closes them all. */
final class Cluster implements AutoCloseable {
    /** Delivery guarantees depend on these settings, so the file cannot change them. */
    private static final Set<String> RESERVED = Set.of(
            "group.id",
            "group.instance.id",
            "group.protocol",
            "partition.assignment.strategy",
            "enable.auto.commit",
            "auto.offset.reset",
            "isolation.level",
            "transactional.id",
            "acks",
            "enable.idempotence",
            "retries",
            "partitioner.class",
            "partitioner.ignore.keys");

    private final FlowSettings settings;
    private final String alias;
    private final String clientId;
    private final Map<String, ClusterClients> byKind = new HashMap<>();
    private final List<AutoCloseable> consumers = new ArrayList<>();
    private @Nullable Admin admin;

    Cluster(FlowSettings settings, String alias, String role) {
        this.settings = settings;
        this.alias = alias;
        clientId = settings.name() + "|" + role + "|" + Uuid.randomUuid();
    }

    private ClusterClients clients(String kind) {
        return byKind.computeIfAbsent(kind, unused -> {
            Map<String, String> client = settings.client(alias, kind);
            client.keySet().removeAll(RESERVED);
            return new ClusterClients(client.getOrDefault("bootstrap.servers", ""), client);
        });
    }

    Admin admin() {
        if (admin == null) {
            admin = clients("admin").admin(clientId, settings.timeout());
        }
        return admin;
    }

    Producer<byte[], byte[]> producer(Map<String, ?> defaults) {
        return clients("producer").producer(clientId, defaults);
    }

    /** A consumer of committed records. */
    Consumer<byte[], byte[]> consumer(Map<String, ?> defaults) {
        Map<String, Object> all = new HashMap<>(defaults);
        all.put("isolation.level", "read_committed");
        all.put("allow.auto.create.topics", false);
        all.putIfAbsent("auto.offset.reset", "earliest");
        Consumer<byte[], byte[]> consumer = clients("consumer").consumer(clientId + "|" + consumers.size(), all);
        consumers.add(consumer);
        return consumer;
    }

    /** A reader of all partitions of one of the flow's own topics. */
    TopicState reader(String topic, TopicState.Builder builder) {
        Consumer<byte[], byte[]> consumer = consumer(Map.of("fetch.max.wait.ms", 50));
        List<TopicPartition> partitions = TopicState.partitionsOf(consumer, topic);
        if (partitions.isEmpty()) {
            throw new KafkaException("topic " + topic + " does not exist yet");
        }
        return new TopicState(consumer, partitions, settings.timeout(), builder);
    }

    String id() {
        try {
            return Objects.toString(result(admin().describeCluster().clusterId()), "");
        } catch (KafkaException e) {
            throw new KafkaException(
                    "cannot reach " + alias + ": check " + alias + ".bootstrap.servers and its security settings", e);
        }
    }

    /** The topics that match. One that is deleted meanwhile is left out. */
    Map<String, TopicDescription> topics(Predicate<String> filter) {
        List<String> names =
                result(admin().listTopics().names()).stream().filter(filter).toList();
        Map<String, TopicDescription> topics = new TreeMap<>();
        admin().describeTopics(names).topicNameValues().forEach((name, description) -> {
            try {
                topics.put(name, result(description));
            } catch (UnknownTopicOrPartitionException e) {
                // The topic was deleted after it was listed.
            }
        });
        return topics;
    }

    /** The topic's id; empty on brokers before Kafka 2.8. */
    static String topicId(TopicDescription topic) {
        return topic.topicId() == null || topic.topicId().equals(Uuid.ZERO_UUID)
                ? ""
                : topic.topicId().toString();
    }

    static boolean hasLeader(TopicDescription topic, int partition) {
        var leader = topic.partitions().get(partition).leader();
        return leader != null && !leader.isEmpty();
    }

    /** Asks for one offset of each partition. The latest offset is the high watermark. */
    Map<TopicPartition, Future<Long>> offsets(Collection<TopicPartition> partitions, OffsetSpec spec) {
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        partitions.forEach(partition -> request.put(partition, spec));
        var answers = admin().listOffsets(request);
        Map<TopicPartition, Future<Long>> offsets = new HashMap<>();
        partitions.forEach(partition ->
                offsets.put(partition, answers.partitionResult(partition).thenApply(info -> info.offset())));
        return offsets;
    }

    /** The configured replication factor, or else the default, lowered to the number of brokers. */
    short replicas(String setting, int fallback) {
        return (short) settings.number(
                setting,
                Math.min(fallback, result(admin().describeCluster().nodes()).size()));
    }

    void ensureCompacted(String topic, int partitions, String settingPrefix) {
        if (!result(admin().listTopics().names()).contains(topic)) {
            create(new NewTopic(topic, partitions, replicas(settingPrefix + ".replication.factor", 3))
                    .configs(Map.of("cleanup.policy", "compact")));
        }
    }

    void create(NewTopic topic) {
        try {
            result(admin().createTopics(List.of(topic)).all());
        } catch (TopicExistsException e) {
            // Another task created it first.
        }
    }

    @Override
    public void close() {
        consumers.forEach(consumer -> Utils.closeQuietly(consumer, "a consumer"));
        byKind.values().forEach(ClusterClients::close);
    }
}
