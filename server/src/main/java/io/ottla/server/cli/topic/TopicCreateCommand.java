package io.ottla.server.cli.topic;

import io.ottla.admin.Partitions;
import io.ottla.admin.Settings;
import io.ottla.admin.Units;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.FailureMessages;
import io.ottla.server.cli.command.Present;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.KeyValues;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.Words;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla topic create NAME}. */
@Command(name = "create", description = "Create a topic.")
final class TopicCreateCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Parameters(paramLabel = "NAME", description = "The topic: letters, digits, dots, underscores and hyphens.")
    private String name;

    @Option(
            names = "--partitions",
            paramLabel = "n",
            description = "Number of partitions (default: the broker's num.partitions).")
    private @Nullable Integer partitions;

    @Option(
            names = "--replication-factor",
            paramLabel = "n",
            description = "Replicas per partition (default: the broker's default.replication.factor).")
    private @Nullable Short replicationFactor;

    @Option(
            names = "--config",
            paramLabel = "k=v",
            description = "A topic setting, by Kafka's name, such as retention.ms=7d. May be repeated.")
    private List<String> configs = List.of();

    @Option(names = "--if-not-exists", description = "Succeed if the topic already exists, and name what differs.")
    private boolean ifNotExists;

    TopicCreateCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        NewTopic topic = new NewTopic(name, Optional.ofNullable(partitions), Optional.ofNullable(replicationFactor))
                .configs(Units.expand(KeyValues.parseAll("--config", configs)));
        try (Admin admin = cluster.admin()) {
            CreateTopicsResult result = admin.createTopics(List.of(topic));
            Await.result(Present.in(result.values(), name));
            console.out().println("created topic " + name + size(result));
            warnOfIdleSettings(admin, topic.configs().keySet());
        } catch (TopicExistsException e) {
            if (!ifNotExists) {
                throw new CommandFailure(
                        "topic '" + name + "' exists already; --if-not-exists accepts that, 'topic alter' changes it",
                        e);
            }
            console.out().println("topic " + name + " exists already");
            warnOfDifferences(topic.configs());
        }
        return 0;
    }

    private void warnOfDifferences(Map<String, String> wanted) {
        List<String> differences = new ArrayList<>();
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, name);
        try (Admin admin = cluster.admin()) {
            List<TopicPartitionInfo> present = Partitions.of(admin, name, List.of());
            if (partitions != null && partitions != present.size()) {
                differences.add("has " + Words.count(present.size(), "partition") + ", not " + partitions);
            }
            int replicas = present.getFirst().replicas().size();
            if (replicationFactor != null && replicationFactor != replicas) {
                differences.add("has " + Words.count(replicas, "replica") + ", not " + replicationFactor);
            }
            for (Config config : Await.result(admin.describeConfigs(wanted.isEmpty() ? List.of() : List.of(resource))
                            .all())
                    .values()) {
                wanted.forEach((key, value) -> {
                    ConfigEntry entry = config.get(key);
                    if (entry == null || !Settings.hasValue(entry, value)) {
                        differences.add(
                                "has " + (entry == null ? "no " + key : key + "=" + entry.value()) + ", not " + value);
                    }
                });
            }
        } catch (ApiException unknown) {
            differences.add("may differ: " + FailureMessages.of(unknown));
        }
        differences.forEach(
                one -> console.err().println("warning: it " + one + "; 'topic alter' or 'apply' changes it"));
    }

    private void warnOfIdleSettings(Admin admin, Set<String> names) {
        try {
            Settings.ofTopic(admin, name)
                    .withoutEffect(names)
                    .forEach(warning -> console.err().println("warning: " + warning));
        } catch (RetriableException notKnownYet) {
            console.err().println("warning: the node cannot tell yet whether these settings have an effect");
        }
    }

    /** The broker reports the size only to a user who may describe the topic's settings. */
    private String size(CreateTopicsResult result) {
        try {
            return ": " + Words.count(Await.result(result.numPartitions(name)), "partition") + ", "
                    + Words.count(Await.result(result.replicationFactor(name)), "replica") + " each";
        } catch (TopicAuthorizationException hidden) {
            return "";
        }
    }
}
