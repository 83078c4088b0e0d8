package io.ottla.mirror.flow;

import static io.ottla.clients.KafkaResults.result;
import static java.util.Objects.requireNonNull;

import io.ottla.clients.Attempts;
import io.ottla.clients.ClusterClients;
import io.ottla.clients.TopicState;
import io.ottla.mirror.flow.settings.FlowSettings;
import io.ottla.mirror.job.Problems;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** One job's clients of one cluster. Closing it closes them all. */
final class Cluster implements AutoCloseable {
    /** The default replication factor of a flow's own topics. */
    static final int OWN_REPLICAS = 3;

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

    private static final String BOOTSTRAP = "bootstrap.servers";

    static final int PROBE_TIMEOUT_MS = 5000;
    private static final int SHORT_ATTEMPTS = 4;
    /** A client doubles this with each failure. Its default is 10 s, for each new client that begins with a silent broker. */
    private static final String CONNECT_TIMEOUT_MS = "2000";

    /** The newest segment is never compacted, and each start reads it. */
    private static final String SEGMENT_BYTES = String.valueOf(4 << 20);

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
        Map<String, String> client = settings.client(alias, kind);
        client.keySet().removeAll(RESERVED);
        String given = client.getOrDefault(BOOTSTRAP, "");
        client.putIfAbsent("socket.connection.setup.timeout.ms", CONNECT_TIMEOUT_MS);
        if (kind.equals("admin")) {
            client.putIfAbsent(
                    "request.timeout.ms",
                    String.valueOf(Math.min(PROBE_TIMEOUT_MS, settings.timeout().toMillis() / 2)));
            // The client notices that time-out only when it wakes, and else sleeps until the whole call fails.
            client.putIfAbsent("metadata.max.age.ms", String.valueOf(PROBE_TIMEOUT_MS));
        }
        boolean likeAdmin = !kind.equals("admin")
                && given.equals(settings.client(alias, "admin").get(BOOTSTRAP));
        String brokers = likeAdmin ? runningBrokers().orElse(given) : given;
        return byKind.computeIfAbsent(kind + " " + brokers, _ -> new ClusterClients(brokers, client));
    }

    /** A new client that begins with a hung broker waits for a whole request time-out. So it begins with those that the cluster names. */
    private Optional<String> runningBrokers() {
        try {
            return result(admin().describeCluster(new DescribeClusterOptions().timeoutMs(2 * PROBE_TIMEOUT_MS))
                            .nodes())
                    .stream()
                    .map(node -> Utils.formatAddress(node.host(), node.port()))
                    .sorted()
                    .reduce((some, more) -> some + "," + more);
        } catch (ApiException unanswered) {
            return Optional.empty();
        }
    }

    Admin admin() {
        if (admin == null) {
            admin = clients("admin").admin(clientId, settings.timeout());
        }
        return admin;
    }

    /** A call to leaders or coordinators. Its short attempts last until an election has replaced a broker that hangs. */
    <R> Attempts<R> attempts(BiFunction<Admin, @Nullable Integer, R> call) {
        Admin client = admin();
        return new Attempts<>(SHORT_ATTEMPTS, shortAttemptMs(), timeoutMs -> call.apply(client, timeoutMs));
    }

    private int shortAttemptMs() {
        return (int) Math.min(PROBE_TIMEOUT_MS, settings.timeout().toMillis() / SHORT_ATTEMPTS);
    }

    /** Like {@link #attempts}, but for a call whose result is one future. Blocks, and returns that result. */
    <T> T ask(BiFunction<Admin, @Nullable Integer, KafkaFuture<T>> call) {
        return result(attempts(call).of(KafkaFuture::toCompletionStage));
    }

    Producer<byte[], byte[]> producer(Map<String, ?> defaults) {
        return clients("producer").producer(clientId, defaults);
    }

    /** A consumer of committed records, unless the defaults name another isolation level. */
    Consumer<byte[], byte[]> consumer(Map<String, ?> defaults) {
        Map<String, Object> all = new HashMap<>(defaults);
        all.putIfAbsent("isolation.level", "read_committed");
        all.put("allow.auto.create.topics", false);
        all.putIfAbsent("auto.offset.reset", "earliest");
        Consumer<byte[], byte[]> consumer = clients("consumer").consumer(clientId + "|" + consumers.size(), all);
        consumers.add(consumer);
        return consumer;
    }

    /** A reader of all partitions of one of the flow's own topics. */
    TopicState reader(String topic, TopicState.Builder builder) {
        Consumer<byte[], byte[]> consumer = consumer(Map.of("fetch.max.wait.ms", 50));
        return reader(consumer, partitionsOf(consumer, topic), builder);
    }

    TopicState reader(Consumer<byte[], byte[]> consumer, List<TopicPartition> partitions, TopicState.Builder builder) {
        return new TopicState(consumer, partitions, settings.timeout(), builder)
                .withAttempts(SHORT_ATTEMPTS, shortAttemptMs());
    }

    static List<TopicPartition> partitionsOf(Consumer<byte[], byte[]> consumer, String topic) {
        List<TopicPartition> partitions = TopicState.partitionsOf(consumer, topic);
        if (partitions.isEmpty()) {
            throw new KafkaException("topic " + topic + " does not exist yet");
        }
        return partitions;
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
        return offsets(partitions, spec, IsolationLevel.READ_UNCOMMITTED);
    }

    Map<TopicPartition, Future<Long>> offsets(
            Collection<TopicPartition> partitions, OffsetSpec spec, IsolationLevel isolation) {
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        partitions.forEach(partition -> request.put(partition, spec));
        var answers = attempts((admin, timeoutMs) ->
                admin.listOffsets(request, new ListOffsetsOptions(isolation).timeoutMs(timeoutMs)));
        Map<TopicPartition, Future<Long>> offsets = new HashMap<>();
        partitions.forEach(partition -> offsets.put(
                partition,
                answers.of(answer -> answer.partitionResult(partition)
                        .thenApply(info -> info.offset())
                        .toCompletionStage())));
        return offsets;
    }

    /** The ends of those partitions whose leaders answer within five seconds. */
    Map<TopicPartition, ListOffsetsResultInfo> ends(Collection<TopicPartition> partitions, IsolationLevel isolation) {
        Map<TopicPartition, OffsetSpec> request = new HashMap<>();
        partitions.forEach(partition -> request.put(partition, OffsetSpec.latest()));
        var answers = admin().listOffsets(request, new ListOffsetsOptions(isolation).timeoutMs(PROBE_TIMEOUT_MS));
        Map<TopicPartition, ListOffsetsResultInfo> ends = new HashMap<>();
        for (TopicPartition partition : partitions) {
            try {
                ends.put(partition, result(answers.partitionResult(partition)));
            } catch (KafkaException e) {
                // The caller treats this end as unknown.
            }
        }
        return ends;
    }

    Config config(String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return requireNonNull(
                result(admin().describeConfigs(List.of(resource)).all()).get(resource));
    }

    void alter(String topic, Collection<AlterConfigOp> changes) {
        if (!changes.isEmpty()) {
            result(admin().incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), changes))
                    .all());
        }
    }

    /** The configured replication factor, or else the default, lowered to the number of brokers. */
    short replicas(String setting, int fallback) {
        return (short) settings.number(
                setting,
                Math.min(fallback, result(admin().describeCluster().nodes()).size()));
    }

    /** Creates one of the flow's own topics if it is missing. */
    void ensureCompacted(String topic, int partitions, String settingPrefix) {
        if (result(admin().listTopics().names()).contains(topic)) {
            return;
        }
        Map<String, String> configs = topic.equals(settings.progressTopic())
                ? Map.of("cleanup.policy", "compact", "segment.bytes", SEGMENT_BYTES)
                : Map.of("cleanup.policy", "compact");
        try {
            create(new NewTopic(topic, partitions, replicas(settingPrefix + ".replication.factor", OWN_REPLICAS))
                    .configs(configs));
        } catch (AuthorizationException e) {
            throw new KafkaException(alias + " denies creating the topic " + topic
                    + ": create it with cleanup.policy=compact, or allow CREATE");
        }
    }

    /** Mends a topic whose records must not expire. A broker may have created it with its defaults. */
    void keepCompacted(String topic, Problems problems) {
        Config config;
        try {
            config = config(topic);
        } catch (AuthorizationException e) {
            return; // Copying does not need the right to read topic settings.
        }
        ConfigEntry policy = config.get("cleanup.policy");
        boolean expires = policy != null && !"compact".equals(policy.value());
        ConfigEntry segment = config.get("segment.bytes");
        List<AlterConfigOp> changes = new ArrayList<>();
        if (expires) {
            changes.add(new AlterConfigOp(new ConfigEntry("cleanup.policy", "compact"), AlterConfigOp.OpType.SET));
        }
        if (topic.equals(settings.progressTopic())
                && segment != null
                && segment.source() != ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG) {
            changes.add(new AlterConfigOp(new ConfigEntry("segment.bytes", SEGMENT_BYTES), AlterConfigOp.OpType.SET));
        }
        problems.attempt("topic " + topic, () -> {
            for (AlterConfigOp change : changes) {
                try {
                    alter(topic, List.of(change));
                } catch (KafkaException e) {
                    if (change.configEntry().name().equals("cleanup.policy")) {
                        throw new KafkaException("its records expire: set cleanup.policy=compact in " + alias, e);
                    }
                }
            }
        });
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
