package io.ottla.server.cli.topic;

import io.ottla.admin.Partitions;
import io.ottla.admin.Settings;
import io.ottla.admin.Units;
import io.ottla.admin.topic.TopicPurpose;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.Confirmation;
import io.ottla.server.cli.options.KeyValues;
import io.ottla.server.cli.output.Console;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreatePartitionsOptions;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla topic alter NAME}. */
@Command(name = "alter", description = "Change a topic's settings, or give it more partitions.")
final class TopicAlterCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Confirmation confirmation;

    @Parameters(paramLabel = "NAME", description = "The topic.")
    private String name;

    @Option(
            names = "--partitions",
            paramLabel = "n",
            description = "The new partition count; it can only grow. Keys may move to other partitions.")
    private @Nullable Integer partitions;

    @Option(
            names = "--config",
            paramLabel = "k=v",
            description = "Set a topic setting, such as retention.ms=7d. May be repeated.")
    private List<String> configs = List.of();

    @Option(
            names = "--delete-config",
            paramLabel = "k",
            description = "Return a topic setting to the broker's default. May be repeated.")
    private List<String> deletedConfigs = List.of();

    TopicAlterCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        List<AlterConfigOp> changes = changes();
        if (partitions == null && changes.isEmpty()) {
            throw new UsageError("nothing to change: give --partitions, --config or --delete-config");
        }
        TopicPurpose.of(name).filter(_ -> partitions != null).ifPresent(purpose -> {
            throw new CommandFailure("Ottla needs " + name + " with the partitions that it has. " + purpose);
        });
        try (Admin admin = cluster.admin()) {
            Optional<Integer> more = Optional.ofNullable(partitions)
                    .filter(count ->
                            count != Partitions.of(admin, name, List.of()).size());
            if (!changes.isEmpty()) {
                more.ifPresent(count -> grow(admin, count, true));
                confirmLosses(admin, changes);
                Settings.ofTopic(admin, name)
                        .withoutEffect(KeyValues.parseAll("--config", configs).keySet())
                        .forEach(warning -> console.err().println("warning: " + warning));
                ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, name);
                Await.result(
                        admin.incrementalAlterConfigs(Map.of(topic, changes)).all());
            }
            more.ifPresent(count -> grow(admin, count, false));
        } catch (UnknownTopicOrPartitionException e) {
            throw Topics.unknown(cluster, name, e);
        }
        console.out().println("altered topic " + name);
        return 0;
    }

    private void grow(Admin admin, int count, boolean validateOnly) {
        Await.result(admin.createPartitions(
                        Map.of(name, NewPartitions.increaseTo(count)),
                        new CreatePartitionsOptions().validateOnly(validateOnly))
                .all());
    }

    private void confirmLosses(Admin admin, List<AlterConfigOp> changes) {
        Map<String, Optional<String>> values = new LinkedHashMap<>();
        changes.forEach(change -> values.put(
                change.configEntry().name(),
                Optional.ofNullable(change.configEntry().value())
                        .filter(value -> change.opType() == AlterConfigOp.OpType.SET)));
        List<String> losses = Settings.ofTopic(admin, name).losses(values);
        if (!losses.isEmpty()) {
            confirmation.require(console, cluster.name(), String.join(" ", losses), name);
        }
    }

    private List<AlterConfigOp> changes() {
        List<AlterConfigOp> changes = new ArrayList<>();
        Units.expand(KeyValues.parseAll("--config", configs))
                .forEach((key, value) ->
                        changes.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET)));
        deletedConfigs.forEach(
                key -> changes.add(new AlterConfigOp(new ConfigEntry(key, ""), AlterConfigOp.OpType.DELETE)));
        return changes;
    }
}
