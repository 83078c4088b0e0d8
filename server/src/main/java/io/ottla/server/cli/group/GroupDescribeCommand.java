package io.ottla.server.cli.group;

import io.ottla.admin.group.DescribedGroup;
import io.ottla.admin.group.GroupReset;
import io.ottla.admin.group.QueueCounts;
import io.ottla.admin.group.StreamsTopics;
import io.ottla.clients.ClusterClients;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla group describe GROUP...}. */
@Command(
        name = "describe",
        description =
                "Show a group's members, offsets and lag, with a streams group's tasks or a share group's dead letters.")
final class GroupDescribeCommand implements Callable<Integer> {
    /** So many groups share their requests. */
    private static final int GROUPS_AT_ONCE = 1_000;

    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OutputOptions output;

    @Mixin
    private DeliveryOptions deliveries;

    @Parameters(arity = "0..*", paramLabel = "GROUP", description = "The groups.")
    private List<String> names = List.of();

    @Option(names = "--all", description = "All groups.")
    private boolean all;

    GroupDescribeCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (all != names.isEmpty()) {
            throw new UsageError("give either groups or --all");
        }
        try (Admin admin = cluster.admin()) {
            List<String> wanted = all
                    ? Await.result(admin.listGroups().all()).stream()
                            .map(GroupListing::groupId)
                            .sorted()
                            .toList()
                    : names;
            List<GroupReport> groups = wanted.stream()
                    .gather(Gatherers.windowFixed(GROUPS_AT_ONCE))
                    .flatMap(some -> reports(admin, some))
                    .toList();
            output.print(console.out(), groups, out -> groups.forEach(group -> group.print(out)));
            GroupReset.hiddenTopics(admin).ifPresent(console.err()::println);
        }
        return 0;
    }

    private Stream<GroupReport> reports(Admin admin, List<String> ids) {
        // A group may go between the list and its description.
        List<DescribedGroup> groups = all
                ? DescribedGroup.findAll(admin, ids)
                : ids.stream().map(id -> Groups.existing(cluster, admin, id)).toList();
        GroupOffsets offsets = new GroupOffsets(admin, groups);
        return groups.stream().map(group -> report(admin, group, offsets));
    }

    private GroupReport report(Admin admin, DescribedGroup group, GroupOffsets offsets) {
        if (group.state().equals("NotReady")) {
            console.err().println(whyNotReady(admin, group));
        }
        if (!group.isShared()) {
            return GroupReport.of(admin, group, offsets, _ -> Optional.empty(), List.of());
        }
        return GroupReport.of(
                admin, group, offsets, deliveries.of(cluster, admin, group.id(), console), jobs(group.id()));
    }

    private List<QueueCounts.Partition> jobs(String group) {
        try (ClusterClients clients = cluster.clients()) {
            return QueueCounts.read(clients, "ottla-cli", group);
        } catch (KafkaException failure) {
            console.err().println("The counts of jobs are unknown: " + failure.getMessage());
            return List.of();
        }
    }

    private static String whyNotReady(Admin admin, DescribedGroup group) {
        StreamsTopics topics = StreamsTopics.of(admin, group);
        Set<String> existing = Await.result(admin.listTopics().names());
        List<String> missing = Stream.concat(topics.sources().stream(), topics.internal().stream())
                .filter(topic -> !existing.contains(topic))
                .toList();
        return "Group '" + group.id() + "' runs no tasks. "
                + (missing.isEmpty()
                        ? "The partition counts of its topics may not fit together; its members log the cause."
                        : "These topics are missing or hidden from you: " + String.join(", ", missing)
                                + ". Its members need the right to create internal topics.");
    }
}
