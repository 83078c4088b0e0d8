package io.ottla.server.cli.cluster;

import io.ottla.admin.Settings;
import io.ottla.admin.Units;
import io.ottla.admin.topic.DeadLetterTopic;
import io.ottla.server.cli.command.CommandGroup;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.Confirmation;
import io.ottla.server.cli.options.KeyValues;
import io.ottla.server.cli.output.Console;
import io.ottla.server.cli.output.OutputOptions;
import io.ottla.server.cli.output.Table;
import io.ottla.server.cli.output.Words;
import io.ottla.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code ottla setting}. */
@Command(
        name = "setting",
        description = "Show and change the settings of running nodes, their log levels, and settings of groups.")
public final class SettingCommand extends CommandGroup {
    private final Console console;

    public SettingCommand(Console console) {
        this.console = console;
    }

    /** The options that say whose settings are meant. */
    static final class Scope {
        @Option(
                names = "--node",
                paramLabel = "ID",
                description = "One node (default: the values for the whole cluster).")
        private @Nullable Integer node;

        @Option(names = "--loggers", description = "The log levels of that node, until it restarts.")
        private boolean loggers;

        @Option(names = "--group", paramLabel = "NAME", description = "A group.")
        private @Nullable String group;

        void with(ClusterOptions cluster, Consumer<Settings> work) {
            if (group != null && node != null) {
                throw new UsageError("give either --node or --group");
            }
            if (loggers && node == null) {
                throw new UsageError("--loggers needs --node");
            }
            try (Admin admin = cluster.admin()) {
                if (node != null) {
                    work.accept(loggers ? Settings.ofLoggers(admin, node) : Settings.ofNode(admin, node));
                } else {
                    work.accept(group == null ? Settings.ofCluster(admin) : Settings.ofGroup(admin, group));
                }
            }
        }

        String owner() {
            return node != null ? "node " + node : group != null ? "group " + group : "the cluster";
        }
    }

    @Command(
            name = "list",
            description = "List the settings that differ from their defaults, with their source. Secrets are hidden.")
    void list(
            @Parameters(
                            arity = "0..1",
                            paramLabel = "TEXT",
                            description = "List all settings whose name contains this.")
                    @Nullable
                    String text,
            @Option(names = "--all", description = "Also list the defaults.") boolean all,
            @Mixin Scope scope,
            @Mixin ClusterOptions cluster,
            @Mixin OutputOptions output) {
        scope.with(cluster, settings -> {
            List<Settings.Setting> rows = settings.list().stream()
                    .filter(one -> text != null
                            ? one.name().contains(text)
                            : all || !one.source().equals("default"))
                    .toList();
            Table table = new Table("SETTING", "SOURCE", "VALUE");
            rows.forEach(one -> table.row(
                    one.name(),
                    one.source(),
                    one.secret() && !one.source().equals("default") ? "(hidden)" : Words.orDash(one.value())));
            output.print(console.out(), rows, table::print);
        });
        if (scope.node == null && scope.group == null) {
            console.err()
                    .println("these are the values set for the whole cluster; --node ID shows all that a node uses");
        }
    }

    @Command(name = "set", description = "Change settings at once. Times and sizes may have units, such as 7d or 1GiB.")
    void set(
            @Parameters(arity = "0..*", paramLabel = "NAME=VALUE", description = "The settings.") @Nullable
                    List<String> pairs,
            @Option(
                            names = "--file",
                            paramLabel = "FILE",
                            description = "A properties file with more of them. Use it for secrets.")
                    @Nullable
                    Path file,
            @Mixin Scope scope,
            @Mixin Confirmation confirmation,
            @Mixin ClusterOptions cluster)
            throws IOException {
        Map<String, String> values = new LinkedHashMap<>();
        if (file != null) {
            values.putAll(TextFiles.readProperties(file));
        }
        values.putAll(KeyValues.parseAll("setting set", pairs == null ? List.of() : pairs));
        if (values.isEmpty()) {
            throw new UsageError("nothing to set: give NAME=VALUE or --file");
        }
        Map<String, String> plain = Units.expand(values);
        scope.with(cluster, settings -> {
            plain.forEach((name, value) -> confirm(confirmation, cluster, settings, name, Optional.of(value)));
            List<String> idle = settings.withoutEffect(plain.keySet());
            settings.set(plain);
            idle.forEach(warning -> console.err().println("warning: " + warning));
        });
        console.out().println("set " + Words.count(values.size(), "setting") + " of " + scope.owner());
        String letters = values.getOrDefault(DeadLetterTopic.SETTING, "").strip();
        if (scope.group != null && !letters.isEmpty()) {
            try (Admin admin = cluster.admin()) {
                DeadLetterTopic.obstacle(admin, letters)
                        .ifPresent(why -> console.err()
                                .println("warning: failed records will wait, because " + letters + " " + why));
            }
        }
    }

    @Command(
            name = "unset",
            description = "Remove values, so that the cluster's, the file's or the default counts again.")
    void unset(
            @Parameters(arity = "1..*", paramLabel = "NAME", description = "The settings.") List<String> names,
            @Mixin Scope scope,
            @Mixin Confirmation confirmation,
            @Mixin ClusterOptions cluster) {
        scope.with(cluster, settings -> {
            names.forEach(name -> confirm(confirmation, cluster, settings, name, Optional.empty()));
            settings.unset(names);
        });
        console.out().println("unset " + Words.count(names.size(), "setting") + " of " + scope.owner());
    }

    private void confirm(
            Confirmation confirmation, ClusterOptions cluster, Settings settings, String name, Optional<String> value) {
        settings.losses(Map.of(name, value)).forEach(loss -> confirmation.require(console, cluster.name(), loss, name));
    }
}
