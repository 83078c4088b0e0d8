package io.ottla.connect.definition;

import io.ottla.connect.plugin.Loaded;
import io.ottla.connect.plugin.PluginInfo;
import io.ottla.connect.plugin.PluginKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.config.ConfigTransformerResult;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.errors.ConnectException;

/**
 * A connector's configuration, ready for use.
 *
 * @param keptFolders the plugin folders that it prefers to those with newer versions
 * @param config the settings with secrets resolved
 * @param parsed the typed values of the settings in {@link ConnectorKeys}
 * @param secretLifetimeMs the time until the first secret expires
 */
public record ConnectorDefinition(
        String name,
        PluginInfo plugin,
        List<Path> keptFolders,
        Map<String, String> config,
        Map<String, Object> parsed,
        long secretLifetimeMs,
        OwnerLogin owner,
        PluginEnvironment environment) {
    private static final long ICEBERG_COMMIT_MS = 300_000;
    private static final long ICEBERG_TIMEOUT_MS = 30_000;

    /** The prefix of the settings for the own clients of Iceberg's sink. */
    public static final String ICEBERG_CLIENTS = "iceberg.kafka.";

    /** Resolves and parses a stored configuration, and checks its client overrides. */
    public static ConnectorDefinition of(
            String name, Map<String, String> stored, List<Path> keptFolders, PluginEnvironment environment) {
        OwnerLogin owner = OwnerLogin.of(stored);
        ConfigTransformerResult resolved = environment.secrets().resolve(OwnerLogin.strip(stored));
        Map<String, String> config = resolved.data();
        config.putIfAbsent("name", name);
        PluginInfo plugin = environment.plugins().connector(config, keptFolders);
        Map<String, String> forbidden = environment.forbiddenOverrides(plugin, config);
        if (!forbidden.isEmpty()) {
            throw new ConnectException(String.join("; ", forbidden.values()));
        }
        return new ConnectorDefinition(
                name,
                plugin,
                keptFolders,
                config,
                ConnectorKeys.of(plugin.kind(), config).parse(config),
                resolved.ttls().values().stream().min(Long::compare).orElse(Long.MAX_VALUE),
                owner,
                environment);
    }
    /** Whether the connector is a sink. */
    public boolean isSink() {
        return plugin.kind() == PluginKind.SINK;
    }
    /** A setting as text; empty if it has no value. */
    public String text(String key) {
        return Objects.toString(parsed.get(key), "");
    }
    /** Whether a setting has this value, in any case. */
    public boolean is(String key, String value) {
        return text(key).equalsIgnoreCase(value);
    }
    /** A numeric setting that has a value. */
    public long number(String key) {
        return Long.parseLong(text(key));
    }
    /** The time without progress after which a task is stalled. */
    public long stallMs() {
        return parsed.get(HostSettings.STALL_MS) instanceof Long own
                ? own
                : environment.settings().stallMs();
    }

    /**
     * The group.instance.id of a sink task, without the task number. It allows only the characters of a topic name. Two Connect
     * clusters may share a sink's consumer group, and must not fence each other.
     */
    public String memberPrefix() {
        String cluster = environment.settings().groupId();
        return "connector-" + word(name, 200)
                + (cluster.equals(HostSettings.DEFAULT_GROUP) ? "" : "_" + word(cluster, 24)) + "-";
    }

    private static String word(String text, int maxChars) {
        return text.matches("[\\w.-]{1," + maxChars + "}") ? text : Integer.toHexString(text.hashCode());
    }

    /** Where the converters and transforms that it names are looked for first: beside its class, then in the kept folders. */
    public List<Path> preferredFolders() {
        return Stream.concat(Stream.ofNullable(plugin.location()), keptFolders.stream())
                .toList();
    }

    /** A new connector object. */
    public Loaded<Connector> newConnector() {
        return environment.plugins().create(plugin, Connector.class);
    }
    /**
     * A task's stored settings with the current secrets. Iceberg's sink has clients of its own, whose connection it reads from the file on the
     * command line of Kafka's worker. Here it gets that connection as settings, unless it names one or must act as its owner.
     */
    public Map<String, String> taskConfig(Map<String, String> stored) {
        Map<String, String> settings = environment.secrets().resolve(stored).data();
        if (isIceberg() && settings.containsKey("consumer.override.group.id")) {
            // It would look for its coordinator in another group, and commit nothing.
            settings.putIfAbsent("iceberg.connect.group-id", settings.get("consumer.override.group.id"));
        }
        if (isIceberg()
                && !settings.containsKey(ICEBERG_CLIENTS + "bootstrap.servers")
                && owner.kafka().isEmpty()) {
            environment.settings().values().forEach((key, value) -> {
                if (key.matches(OwnerLogin.CONNECTION)) {
                    settings.putIfAbsent(ICEBERG_CLIENTS + key, value);
                }
            });
        }
        return settings;
    }

    /** Whether the plugin is Apache Iceberg's sink. */
    public boolean isIceberg() {
        return plugin.className().endsWith(".IcebergSinkConnector");
    }

    /** The longest time between two commits, if the plugin commits its group's offsets itself. Iceberg's sink does. */
    public OptionalLong ownCommitsMs() {
        return isIceberg()
                ? OptionalLong.of(millis("iceberg.control.commit.interval-ms", ICEBERG_COMMIT_MS)
                        + millis("iceberg.control.commit.timeout-ms", ICEBERG_TIMEOUT_MS))
                : OptionalLong.empty();
    }

    private long millis(String key, long usual) {
        String value = config.getOrDefault(key, "").strip();
        return value.isEmpty() ? usual : Long.parseLong(value);
    }

    /** The settings of a producer. Idempotence keeps the order with several requests in flight. */
    public Map<String, String> producerSettings(String clientId) {
        Map<String, String> settings = client("producer", clientId);
        settings.putIfAbsent("max.block.ms", Long.toString(Long.MAX_VALUE));
        settings.putIfAbsent("delivery.timeout.ms", Integer.toString(Integer.MAX_VALUE));
        // All tasks share one heap. Larger records or batches may need the default of 32 MiB.
        if (!settings.containsKey("max.request.size") && !settings.containsKey("batch.size")) {
            settings.putIfAbsent("buffer.memory", "8388608");
        }
        settings.putIfAbsent("batch.size", "65536");
        if ("false".equalsIgnoreCase(settings.get("enable.idempotence"))
                || !Set.of("all", "-1").contains(settings.getOrDefault("acks", "all"))) {
            settings.putIfAbsent("max.in.flight.requests.per.connection", "1");
        }
        settings.remove("transactional.id");
        return settings;
    }
    /** The settings of a consumer. By default it skips aborted records, which an exactly-once source writes again. */
    public Map<String, String> consumerSettings(String clientId) {
        Map<String, String> settings = client("consumer", clientId);
        settings.putIfAbsent("group.id", "connect-" + name);
        settings.putIfAbsent("auto.offset.reset", "earliest");
        settings.putIfAbsent("isolation.level", "read_committed");
        return settings;
    }
    /** The settings of an admin client. */
    public Map<String, String> adminSettings() {
        return client("admin", "connector-adminclient-" + name);
    }
    /** A new admin client, which the caller closes. */
    public Admin newAdmin() {
        return environment.clients().admin(adminSettings());
    }

    private Map<String, String> client(String kind, String clientId) {
        Map<String, String> settings = owner.client(
                ConnectorKeys.below(environment.settings().values(), kind + "."),
                ConnectorKeys.below(config, kind + ".override."));
        settings.putIfAbsent("bootstrap.servers", environment.settings().text("bootstrap.servers", ""));
        settings.putIfAbsent("client.id", clientId);
        return settings;
    }

    @Override
    public String toString() {
        return name;
    }
}
