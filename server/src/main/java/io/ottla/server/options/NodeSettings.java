package io.ottla.server.options;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.GivenSettings;
import io.ottla.actors.config.SettingsException;
import io.ottla.connect.node.ConnectSettingGroup;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.lifecycle.StartFailure;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A node's options as the settings of its broker.
 *
 * @param broker the settings
 * @param logDirs where the partitions are
 * @param nodeId the node's number if the settings name one
 */
public record NodeSettings(BrokerSettings broker, List<Path> logDirs, Optional<Integer> nodeId) {
    private static final int REGISTRY_PORT = 8081;
    private static final int REST_PROXY_PORT = 8082;
    private static final int CONNECT_PORT = 8083;

    /**
     * Reads the options.
     *
     * @throws StartFailure if a setting cannot be used
     */
    public static NodeSettings of(NodeOptions options) {
        return of(options, options.dataDir().resolve("certificates"));
    }

    /** Like {@link #of(NodeOptions)}, but a node that has the cluster key issues its certificate into this folder. */
    public static NodeSettings of(NodeOptions options, Path certificates) {
        Map<String, String> given = new HashMap<>(prepare(options.settings()));
        if (given.containsKey(SecureDefaults.KEY_FILE)) {
            given = SecureDefaults.addTo(
                    given, options, certificates.toAbsolutePath().normalize(), NodeSettings::parse);
        }
        given.putIfAbsent("listeners", "PLAINTEXT://" + options.kafka());
        if (options.mode() == NodeOptions.Mode.DEV) {
            // Nobody else is coming: the first member of a group need not wait for others.
            given.putIfAbsent("group.initial.rebalance.delay.ms", "0");
        }
        BrokerSettings broker = parse(given);
        boolean ownDirs = given.containsKey("log.dirs") || given.containsKey("log.dir");
        List<Path> logDirs = ownDirs
                ? LogDirNames.distinct(broker.logDirs())
                : List.of(options.dataDir().resolve("data"));
        Optional<Integer> nodeId = given.containsKey("node.id") || given.containsKey("broker.id")
                ? Optional.of(broker.nodeId()).filter(id -> id >= 0)
                : Optional.empty();
        return new NodeSettings(broker.withKeyIn(logDirs), logDirs, nodeId);
    }

    /**
     * The log directories whose old logs the operator gives up, as {@link #logDirs} names them.
     *
     * @throws StartFailure if one is no log directory
     */
    public List<Path> replacedLogDirs() {
        return broker.getList(NodeFlags.REPLACED_LOG_DIRS).stream()
                .map(name -> LogDirNames.find(Path.of(name), logDirs)
                        .orElseThrow(() -> StartFailure.usage(
                                "--replaced-log-dir " + name + " is none of the log directories " + logDirs)))
                .toList();
    }

    /**
     * Where the HTTP port listens beside the node's own, for clients that know the services by their port.
     */
    public Stream<HostAndPort> conventionalHttp(NodeOptions options) {
        if (!broker.getBoolean("ottla.http.conventional-ports")) {
            return Stream.empty();
        }
        // Otherwise one of Kafka's workers on this machine may need the port.
        boolean connect =
                ConnectSettingGroup.isSetUp(ConnectSettingGroup.GROUP.read(broker.given()), options.dataDir());
        return Stream.of(REGISTRY_PORT, REST_PROXY_PORT, CONNECT_PORT)
                .filter(port -> port != options.http().port() && (connect || port != CONNECT_PORT))
                .map(options.http()::withPort);
    }

    /** Resolves references and drops empty values; throws a {@link StartFailure} if that fails. */
    static Map<String, String> prepare(Map<String, String> given) {
        LogDirNames.check(given.getOrDefault("log.dirs", given.getOrDefault("log.dir", "")), Path.of(""));
        try {
            return GivenSettings.prepare(given);
        } catch (SettingsException e) {
            throw StartFailure.usage(String.valueOf(e.getMessage()));
        }
    }

    private static BrokerSettings parse(Map<String, String> given) {
        try {
            return BrokerSettings.of(given);
        } catch (SettingsException e) {
            throw StartFailure.usage(String.valueOf(e.getMessage()));
        }
    }

    /** The name of this machine, for addresses that others are told. */
    public static String hostName() {
        try {
            return InetAddress.getLocalHost().getCanonicalHostName();
        } catch (UnknownHostException e) {
            throw StartFailure.failed(
                    "this machine's own name cannot be resolved, so there is no address to tell clients:"
                            + " give one with --advertise HOST",
                    e);
        }
    }
}
