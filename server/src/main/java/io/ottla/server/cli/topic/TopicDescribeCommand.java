package io.ottla.server.cli.topic;

import io.ottla.admin.group.GroupCommits;
import io.ottla.admin.topic.TopicPurpose;
import io.ottla.admin.topic.TopicUse;
import io.ottla.limits.conventions.ContractSettings;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.Present;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.HttpPortOptions;
import io.ottla.server.cli.options.JsonService;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import io.ottla.server.cli.tier.TierApi;
import io.ottla.server.cli.tier.TierTables;
import io.ottla.tiernode.status.TierStatus;
import java.io.PrintStream;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code ottla topic describe NAME...}. */
@Command(name = "describe", description = "Show a topic's partitions, offsets and settings.")
final class TopicDescribeCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OutputOptions output;

    @Mixin
    private HttpPortOptions port;

    @Parameters(arity = "1..*", paramLabel = "NAME", description = "The topics.")
    private List<String> names;

    TopicDescribeCommand(Console console) {
        this.console = console;
    }

    /**
     * A topic and the settings it has of its own. {@code configs} is null if the caller may not read them. {@code tiered} is empty
     * unless it is tiered and a node's HTTP port tells of it. {@code violations} likewise needs a contract and that port.
     */
    record Topic(
            String name,
            String topicId,
            boolean internal,
            @Nullable Map<String, @Nullable String> configs,
            List<Partition> partitions,
            @Nullable Long records,
            @Nullable Long lastWriteMs,
            List<TopicUse.Reader> groups,
            boolean groupsComplete,
            @Nullable String purpose,
            List<TierStatus.PartitionRow> tiered,
            List<TopicViolations.Violation> violations) {}

    /** A partition; offsets are absent while it has no leader. Only a tiered one has a local start. */
    record Partition(
            int partition,
            @Nullable Integer leader,
            List<Integer> replicas,
            List<Integer> isr,
            @Nullable Long startOffset,
            @Nullable Long endOffset,
            @Nullable Long localStartOffset) {}

    @Override
    public Integer call() {
        try (Admin admin = cluster.admin()) {
            Map<String, TopicDescription> found = Topics.describe(cluster, admin, names);
            GroupCommits groups = GroupCommits.all(admin);
            List<Topic> topics = names.stream()
                    .map(name -> topic(admin, Present.in(found, name), groups))
                    .toList();
            output.print(console.out(), topics, out -> topics.forEach(topic -> print(out, topic)));
        }
        return 0;
    }

    private Topic topic(Admin admin, TopicDescription topic, GroupCommits groups) {
        List<TopicPartition> led = topic.partitions().stream()
                .filter(partition -> partition.leader() != null)
                .map(partition -> new TopicPartition(topic.name(), partition.partition()))
                .toList();
        Map<TopicPartition, Long> starts = Topics.offsets(admin, led, OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = Topics.offsets(admin, led, OffsetSpec.latest());
        Map<String, @Nullable String> configs = visibleConfigs(admin, topic.name());
        boolean tiered = configs != null && "true".equalsIgnoreCase(configs.get("remote.storage.enable"));
        Map<TopicPartition, Long> localStarts =
                tiered ? Topics.offsets(admin, led, OffsetSpec.earliestLocal()) : Map.of();
        List<Partition> partitions = topic.partitions().stream()
                .map(info -> {
                    TopicPartition key = new TopicPartition(topic.name(), info.partition());
                    return partition(info, starts.get(key), ends.get(key), localStarts.get(key));
                })
                .toList();
        TopicUse use = TopicUse.of(
                admin,
                partitions.stream()
                        .map(one -> new TopicPartition(topic.name(), one.partition()))
                        .toList(),
                () -> groups);
        return new Topic(
                topic.name(),
                topic.topicId().toString(),
                topic.isInternal(),
                configs,
                partitions,
                use.records(),
                use.lastWriteMs(),
                use.groups(),
                use.groupsComplete(),
                TopicPurpose.of(topic.name()).orElse(null),
                tiered ? tierRows(topic.name()) : List.of(),
                configs == null || configs.keySet().stream().anyMatch(ContractSettings.NAMES::contains)
                        ? violations(admin, topic.name(), configs != null)
                        : List.of());
    }

    /** A producer may lack the right to see the settings. It gets the violations too, and no complaint if they are unknown. */
    private List<TopicViolations.Violation> violations(Admin admin, String topic, boolean hasContract) {
        try {
            return TopicViolations.ask(
                    port.beside(cluster, "console API")
                            .orElseThrow(() -> new CommandFailure("name a node's HTTP port with --url URL")),
                    admin,
                    topic);
        } catch (CommandFailure | UsageError failure) {
            if (hasContract) {
                console.err()
                        .println("The violations of the contract of '" + topic + "' are unknown: "
                                + failure.getMessage());
            }
            return List.of();
        }
    }

    private List<TierStatus.PartitionRow> tierRows(String topic) {
        try {
            Optional<JsonService> service = port.beside(cluster, TierApi.NAME);
            if (service.isEmpty()) {
                console.err().println("Topic '" + topic + "' is tiered. Add --url to see its sizes and lag.");
            }
            return service.map(found -> new TierApi(found).status(topic).partitions())
                    .orElse(List.of());
        } catch (CommandFailure failure) {
            console.err().println("The sizes and lag of '" + topic + "' are unknown: " + failure.getMessage());
            return List.of();
        }
    }

    private static Partition partition(
            TopicPartitionInfo info, @Nullable Long start, @Nullable Long end, @Nullable Long localStart) {
        Node leader = info.leader();
        return new Partition(
                info.partition(),
                leader == null ? null : leader.id(),
                ids(info.replicas()),
                ids(info.isr()),
                start,
                end,
                localStart);
    }

    private static List<Integer> ids(List<Node> nodes) {
        return nodes.stream().map(Node::id).toList();
    }

    private @Nullable Map<String, @Nullable String> visibleConfigs(Admin admin, String topic) {
        try {
            return ownConfigs(admin, topic);
        } catch (TopicAuthorizationException denied) {
            console.err()
                    .println("The settings of '" + topic + "' are left out. They need DESCRIBE_CONFIGS on the topic.");
            return null;
        }
    }

    private static Map<String, @Nullable String> ownConfigs(Admin admin, String topic) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        Map<String, @Nullable String> own = new TreeMap<>();
        for (ConfigEntry entry : Await.result(
                        Present.in(admin.describeConfigs(List.of(resource)).values(), resource))
                .entries()) {
            if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG) {
                own.put(entry.name(), entry.value());
            }
        }
        return own;
    }

    private static void print(PrintStream out, Topic topic) {
        out.println(topic.name() + "  (id " + topic.topicId() + ")");
        if (topic.purpose() != null) {
            out.println("  Ottla needs this topic. " + topic.purpose());
        }
        out.println("  "
                + (topic.records() == null ? "unknown number of records" : Words.count(topic.records(), "record"))
                + (topic.lastWriteMs() == null ? "" : ", last write " + Instant.ofEpochMilli(topic.lastWriteMs())));
        if (topic.configs() != null) {
            topic.configs().forEach((name, value) -> out.println("  " + name + "=" + value));
        }
        Table table = new Table("PARTITION", "LEADER", "REPLICAS", "ISR", "START", "END", "LOCAL-START");
        for (Partition partition : topic.partitions()) {
            table.row(
                    partition.partition(),
                    Words.orDash(partition.leader()),
                    Words.commas(partition.replicas()),
                    Words.commas(partition.isr()),
                    Words.orDash(partition.startOffset()),
                    Words.orDash(partition.endOffset()),
                    Words.orDash(partition.localStartOffset()));
        }
        table.withoutEmptyLastColumn().print(out);
        if (!topic.tiered().isEmpty()) {
            TierTables.partitions(topic.tiered()).print(out);
        }
        TopicViolations.print(out, topic.violations());
        if (!topic.groups().isEmpty()) {
            Table groups = new Table("GROUP", "LAG");
            topic.groups().forEach(reader -> groups.row(reader.group(), Words.orDash(reader.lag())));
            groups.print(out);
        }
        if (!topic.groupsComplete()) {
            out.println("Groups may be missing: ACLs hide them from you, or a coordinator did not answer.");
        }
    }
}
