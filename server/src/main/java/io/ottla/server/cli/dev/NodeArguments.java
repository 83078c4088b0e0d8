package io.ottla.server.cli.dev;

import io.ottla.server.address.HostAndPort;
import io.ottla.server.cli.command.UsageError;
import io.ottla.server.cli.options.KeyValues;
import io.ottla.server.options.JoinOptions;
import io.ottla.server.options.NodeFlags;
import io.ottla.server.options.PartSettings;
import io.ottla.server.options.SecureDefaults;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options that {@code dev} and {@code start} share. */
final class NodeArguments {
    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "The data folder (default: metadata.log.dir, else the first of log.dirs, else ./ottla-data).")
    private @Nullable Path data;

    @Option(
            names = "--kafka",
            paramLabel = "HOST:PORT",
            description = "Where Kafka clients connect (default: 127.0.0.1:9092). Port 0 takes a free one.")
    private @Nullable String kafka;

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            description = "Health, metrics and REST (default: 127.0.0.1:8080). Port 0 takes a free one.")
    private @Nullable String http;

    @Option(
            names = "--akka",
            paramLabel = "HOST:PORT",
            description = "Where other nodes of the cluster connect (default of start: 127.0.0.1:2551)."
                    + " Port 0 takes a free one.")
    private @Nullable String akka;

    @Option(
            names = "--roles",
            paramLabel = "ROLE,...",
            description =
                    "What the node runs: broker, http (the REST proxy), registry, connect, mirror, streams, console"
                            + " (default: all). A node without broker needs --join.")
    private @Nullable String roles;

    @Option(
            names = "--replaced-log-dir",
            paramLabel = "DIR",
            description =
                    "Confirms that this log directory is a new disk and that its old logs are lost. May be repeated.")
    private List<String> replacedLogDirs = List.of();

    @Option(
            names = "--insecure",
            description = "Allow ports that other machines can use without a login, and nodes that join without proof.")
    private boolean insecure;

    @Mixin
    private JoinArguments join;

    @Option(
            names = "--set",
            paramLabel = "key=value",
            description = "A broker setting, by Kafka's name, such as num.partitions=3. May be repeated.")
    private List<String> set = List.of();

    /** The options as given. */
    NodeFlags flags() {
        Map<String, String> settings = new HashMap<>(KeyValues.parseAll("--set", set));
        settings.putAll(join.settings());
        if (!replacedLogDirs.isEmpty()) {
            settings.put(NodeFlags.REPLACED_LOG_DIRS, String.join(",", replacedLogDirs));
        }
        if (insecure) {
            settings.put(SecureDefaults.INSECURE, "true");
        }
        if (roles != null) {
            settings.put(PartSettings.ROLES, roles);
        }
        return new NodeFlags(
                Optional.ofNullable(data),
                address("--kafka", kafka),
                address("--http", http),
                address("--akka", akka),
                join.options(),
                settings);
    }

    /** Whether the node is told how to find others. */
    boolean joinsOthers() {
        return !join.options().equals(JoinOptions.ALONE);
    }

    static Optional<HostAndPort> address(String option, @Nullable String text) {
        try {
            return Optional.ofNullable(text).map(HostAndPort::parse);
        } catch (IllegalArgumentException e) {
            throw new UsageError(option + ": " + e.getMessage(), e);
        }
    }
}
