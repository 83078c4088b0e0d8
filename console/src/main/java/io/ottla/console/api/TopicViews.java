package io.ottla.console.api;

import io.ottla.admin.InvalidChoiceException;
import io.ottla.admin.Settings;
import io.ottla.admin.Units;
import io.ottla.admin.topic.TopicPurpose;
import io.ottla.admin.topic.TopicUse;
import io.ottla.console.monitor.ClusterSample;
import io.ottla.console.monitor.PartitionHealth;
import io.ottla.parts.ClusterFacts;
import io.ottla.parts.ContractCounts;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Topics with their sizes and rates, their partitions, and their settings with meanings. */
record TopicViews(Backend backend) {
    private static final List<AclOperation> OPERATIONS = List.of(
            AclOperation.READ, AclOperation.WRITE, AclOperation.ALTER, AclOperation.ALTER_CONFIGS, AclOperation.DELETE);

    /** The settings that people look for first. */
    private static final List<String> USUAL = List.of(
            "cleanup.policy",
            "retention.ms",
            "retention.bytes",
            "min.insync.replicas",
            "max.message.bytes",
            "compression.type");

    /** The records are null while a leader is silent, and the policy without DESCRIBE_CONFIGS. */
    record TopicRow(
            String name,
            PartitionHealth state,
            int partitions,
            int replicas,
            long sizeBytes,
            @Nullable Double recordsPerSecond,
            @Nullable Long records,
            @Nullable String cleanupPolicy) {}

    /** The purpose says what breaks without a topic that Ottla needs. */
    record Topic(
            String id,
            TopicRow summary,
            List<AclOperation> operations,
            @Nullable String purpose,
            List<ContractCounts.Count> violations) {}

    record PartitionRow(
            int partition,
            PartitionHealth state,
            int leader,
            List<Integer> replicas,
            List<Integer> inSync,
            @Nullable Long start,
            @Nullable Long end) {}

    record SettingRow(String name, @Nullable String value, boolean overridden, String documentation) {}

    List<Endpoint> all() {
        Right describe = Parameters.onTopic(AclOperation.DESCRIBE);
        return List.of(
                backend.getMonitored("/topics", "List topics by page", this::list)
                        .asking("search", "internal", "sort", "page", "page_size")
                        .answering("ConsoleTopics")
                        .needs(Right.NONE),
                backend.getMonitored("/topics/{topic}", "Show a topic and the caller's rights", this::one)
                        .answering("ConsoleTopic")
                        .needs(describe),
                backend.get("/topics/{topic}/use", "Show a topic's record count, last write and groups", this::use)
                        .answering("ConsoleTopicUse")
                        .needs(describe),
                backend.getLocal(
                                "/plain-setting",
                                "Turn a value with a unit into the number of a setting",
                                TopicViews::plain)
                        .asking("name", "value")
                        .answering("ConsolePlainSetting")
                        .needs(Right.NONE),
                backend.get("/topics/{topic}/partitions", "List partitions by page", this::partitions)
                        .asking("page", "page_size")
                        .answering("ConsolePartitions")
                        .needs(describe),
                backend.get("/topics/{topic}/settings", "List settings with their meanings", this::settings)
                        .answering("ConsoleSettings")
                        .needs(Parameters.onTopic(AclOperation.DESCRIBE_CONFIGS)));
    }

    private Page<TopicRow> list(Call call) {
        boolean internal = Parameters.flag(call, "internal");
        // A filter finds a user's own topic whose name begins like an internal one.
        boolean filtered = !call.query("search").orElse("").isBlank();
        Predicate<String> search = Parameters.search(call);
        Comparator<TopicRow> order = order(call).thenComparing(TopicRow::name);
        ClusterSample sample = backend.monitor().sample();
        return Page.of(
                call,
                backend.visibleTopics(call).stream()
                        .filter(topic -> (internal
                                        || !topic.name().startsWith("_")
                                        || (filtered
                                                && TopicPurpose.of(topic.name()).isEmpty()))
                                && search.test(topic.name()))
                        .map(topic -> row(call, topic, sample))
                        .sorted(order)
                        .toList());
    }

    private static Comparator<TopicRow> order(Call call) {
        return switch (Parameters.choice(
                call, "sort", "name", "state", "size_bytes", "records_per_second", "partitions", "records")) {
            case "state" -> Comparator.comparing(TopicRow::state);
            case "size_bytes" -> Comparator.comparingLong(TopicRow::sizeBytes).reversed();
            case "records" ->
                Comparator.<TopicRow>comparingLong(row -> Objects.requireNonNullElse(row.records(), -1L))
                        .reversed();
            case "partitions" -> Comparator.comparingInt(TopicRow::partitions).reversed();
            case "records_per_second" ->
                Comparator.<TopicRow>comparingDouble(row -> Objects.requireNonNullElse(row.recordsPerSecond(), 0.0))
                        .reversed();
            default -> Comparator.comparing(TopicRow::name);
        };
    }

    private TopicRow row(Call call, ClusterFacts.Topic topic, ClusterSample sample) {
        return new TopicRow(
                topic.name(),
                PartitionHealth.worst(topic),
                topic.partitions().size(),
                topic.partitions().stream()
                        .mapToInt(one -> one.replicas().size())
                        .min()
                        .orElse(0),
                sample.size(topic.name()),
                sample.rate(node -> node.topicRecords().getOrDefault(topic.name(), 0L)),
                sample.records(topic),
                call.rights().may(AclOperation.DESCRIBE_CONFIGS, AclResource.topic(topic.name()))
                        ? backend.node().facts().cleanupPolicy(topic.name())
                        : null);
    }

    private Topic one(Call call) {
        String name = Parameters.topic(call);
        ClusterFacts.Topic topic = backend.topic(name);
        ClusterSample sample = backend.monitor().sample();
        return new Topic(
                backend.node().facts().topicId(name),
                row(call, topic, sample),
                OPERATIONS.stream()
                        .filter(operation -> call.rights().may(operation, AclResource.topic(name)))
                        .toList(),
                TopicPurpose.of(name).orElse(null),
                sample.violations(name));
    }

    private TopicUse use(Call call) {
        String name = Parameters.topic(call);
        List<TopicPartition> partitions = backend.topic(name).partitions().stream()
                .map(one -> new TopicPartition(name, one.id()))
                .toList();
        return backend.withAdmin(call, admin -> TopicUse.of(admin, partitions));
    }

    private Page<PartitionRow> partitions(Call call) {
        String name = Parameters.topic(call);
        Page<ClusterFacts.Partition> page = Page.of(call, backend.topic(name).partitions());
        return backend.read(
                call,
                name,
                page.data(),
                ranges -> page.map(one -> {
                    TopicPartition id = new TopicPartition(name, one.id());
                    return new PartitionRow(
                            one.id(),
                            PartitionHealth.of(one),
                            one.leader(),
                            one.replicas(),
                            one.inSync(),
                            ranges.starts().get(id),
                            ranges.ends().get(id));
                }));
    }

    private Map<String, Object> settings(Call call) {
        ConfigResource topic = new ConfigResource(
                ConfigResource.Type.TOPIC, backend.topic(Parameters.topic(call)).name());
        Map<ConfigResource, Config> found = backend.ask(
                call,
                admin -> admin.describeConfigs(List.of(topic), new DescribeConfigsOptions().includeDocumentation(true))
                        .all());
        List<SettingRow> rows = found.values().stream()
                .flatMap(config -> config.entries().stream())
                .map(TopicViews::setting)
                .sorted(Comparator.comparing(SettingRow::overridden)
                        .reversed()
                        .thenComparingInt(row -> USUAL.contains(row.name()) ? USUAL.indexOf(row.name()) : USUAL.size())
                        .thenComparing(SettingRow::name))
                .toList();
        List<String> warnings = rows.stream()
                .filter(SettingRow::overridden)
                .flatMap(row -> Settings.withoutEffect(row.name(), row.documentation()).stream())
                .toList();
        return Map.of("data", rows, "warnings", warnings);
    }

    private static Map<String, String> plain(Call call) {
        String name = Parameters.required(call, "name");
        try {
            return Map.of("name", name, "value", Units.expand(name, Parameters.required(call, "value")));
        } catch (InvalidChoiceException e) {
            throw HttpError.of(400, String.valueOf(e.getMessage()));
        }
    }

    /** Kafka's documentation of settings has HTML tags, which are removed. */
    private static SettingRow setting(ConfigEntry entry) {
        String meaning = Objects.requireNonNullElse(entry.documentation(), "")
                .replaceAll("<(p|br|li)/?>", " ")
                .replaceAll("</?[a-z][^>]*>", "");
        return new SettingRow(
                entry.name(), entry.value(), entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG, meaning);
    }
}
