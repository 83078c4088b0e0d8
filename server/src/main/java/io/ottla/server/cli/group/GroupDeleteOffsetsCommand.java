package io.ottla.server.cli.group;

import io.ottla.admin.group.GroupPositions;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.Confirmation;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import io.ottla.server.cli.topic.TopicSelection;
import java.util.Comparator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.GroupSubscribedToTopicException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla group delete-offsets GROUP --topic T}. */
@Command(name = "delete-offsets", description = "Delete a group's offsets in one topic. No member may read that topic.")
final class GroupDeleteOffsetsCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private Confirmation confirmation;

    @Parameters(paramLabel = "GROUP", description = "The group.")
    private String group;

    @Option(
            names = "--topic",
            paramLabel = "T[:p]",
            required = true,
            description = "The topic, or some of its partitions, as T:0,2.")
    private String topic;

    GroupDeleteOffsetsCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        TopicSelection selection = TopicSelection.parse("--topic", topic);
        try (Admin admin = cluster.admin()) {
            GroupPositions positions = GroupPositions.read(
                    admin, group, Groups.existing(cluster, admin, group).isShared());
            Map<TopicPartition, OffsetAndMetadata> lost = chosen(selection, positions.offsets());
            positions.check(Set.of(), lost.keySet());
            Table table = new Table("TOPIC", "PARTITION", positions.shared() ? "START" : "COMMITTED");
            lost.forEach((partition, commit) -> table.row(partition.topic(), partition.partition(), commit.offset()));
            table.print(console.out());
            confirmation.require(
                    console,
                    cluster.name(),
                    "These offsets will be lost. The group then starts where " + (positions.shared() ? "share." : "")
                            + "auto.offset.reset says.",
                    group);
            positions.change(admin, Map.of(), lost.keySet());
            console.out().println("deleted " + Words.count(lost.size(), "offset") + " of group " + group);
        } catch (GroupSubscribedToTopicException | GroupNotEmptyException e) {
            throw new CommandFailure(
                    "members of group '" + group + "' read " + selection.topic() + "; stop them first", e);
        }
        return 0;
    }

    private Map<TopicPartition, OffsetAndMetadata> chosen(
            TopicSelection selection, Map<TopicPartition, OffsetAndMetadata> committed) {
        Map<TopicPartition, OffsetAndMetadata> chosen =
                new TreeMap<>(Comparator.comparingInt(TopicPartition::partition));
        committed.forEach((partition, commit) -> {
            if (partition.topic().equals(selection.topic())
                    && (selection.partitions().isEmpty()
                            || selection.partitions().contains(partition.partition()))) {
                chosen.put(partition, commit);
            }
        });
        if (chosen.isEmpty()) {
            throw new CommandFailure("group '" + group + "' has no offsets in " + topic + "; list them with: "
                    + cluster.command("group", "describe", group));
        }
        return chosen;
    }
}
