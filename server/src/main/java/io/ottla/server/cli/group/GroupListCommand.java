package io.ottla.server.cli.group;

import io.ottla.admin.group.GroupLags;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListGroupsOptions;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code ottla group list}. */
@Command(name = "list", description = "List the groups with their lag.")
final class GroupListCommand implements Callable<Integer> {
    private final Console console;

    @Mixin
    private ClusterOptions cluster;

    @Mixin
    private OutputOptions output;

    @Option(
            names = "--type",
            paramLabel = "TYPE",
            split = ",",
            description = "Only groups of this type: Classic, Consumer, Share, Streams. May be repeated.")
    private List<String> types = List.of();

    @Option(
            names = "--state",
            paramLabel = "STATE",
            split = ",",
            description = "Only groups in this state: Stable, Empty, PreparingRebalance ... May be repeated.")
    private List<String> states = List.of();

    GroupListCommand(Console console) {
        this.console = console;
    }

    /** One line of the list; type and state are absent when an old broker does not tell them, and the lag while it is unknown. */
    record Row(
            String group,
            @Nullable String type,
            String protocol,
            @Nullable String state,
            @Nullable Long lag) {
        static Row of(GroupListing group, Map<String, Long> lags) {
            return new Row(
                    group.groupId(),
                    group.type().map(GroupType::toString).orElse(null),
                    group.protocol(),
                    group.groupState().map(GroupState::toString).orElse(null),
                    lags.get(group.groupId()));
        }
    }

    @Override
    public Integer call() {
        ListGroupsOptions wanted = new ListGroupsOptions()
                .withTypes(known("--type", types, GroupType::parse, GroupType.UNKNOWN))
                .inGroupStates(known("--state", states, GroupState::parse, GroupState.UNKNOWN));
        try (Admin admin = cluster.admin()) {
            Map<String, Long> lags = GroupLags.ofAll(admin);
            List<Row> rows = Await.result(admin.listGroups(wanted).all()).stream()
                    .map(group -> Row.of(group, lags))
                    .sorted(Comparator.comparing(Row::group))
                    .toList();
            output.print(console.out(), rows, out -> table(rows).print(out));
        }
        return 0;
    }

    private static <T> Set<T> known(String option, List<String> words, Function<String, T> parser, T unknown) {
        Set<T> known = new HashSet<>();
        for (String word : words) {
            T value = parser.apply(word.strip());
            if (value.equals(unknown)) {
                throw new UsageError(option + " " + word + " is not known");
            }
            known.add(value);
        }
        return known;
    }

    private static Table table(List<Row> rows) {
        Table table = new Table("GROUP", "TYPE", "PROTOCOL", "STATE", "LAG");
        for (Row row : rows) {
            String protocol = row.protocol().isEmpty() ? "-" : row.protocol();
            table.row(
                    row.group(),
                    Words.orDash(row.type()),
                    protocol,
                    Words.orDash(row.state()),
                    Words.orDash(row.lag()));
        }
        return table;
    }
}
