package io.ottla.connect.definition;

import io.ottla.connect.plugin.Loaded;
import io.ottla.connect.plugin.PluginInfo;
import io.ottla.connect.plugin.PluginKind;
import io.ottla.connect.plugin.Plugins;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.ConfigValue;
import org.apache.kafka.common.metrics.JmxReporter;
import org.apache.kafka.common.metrics.KafkaMetricsContext;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigOverridePolicy;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigRequest;
import org.apache.kafka.connect.connector.policy.ConnectorClientConfigRequest.ClientType;
import org.apache.kafka.connect.health.ConnectorType;
import org.jspecify.annotations.Nullable;

/** What all connectors of one worker process share. */
public record PluginEnvironment(
        HostSettings settings,
        Plugins plugins,
        Secrets secrets,
        Loaded<ConnectorClientConfigOverridePolicy> policy,
        ClientFactory clients)
        implements AutoCloseable {
    /** Indexes the plugins, and creates the config providers and the override policy. It opens no connection. */
    public static PluginEnvironment of(Map<String, String> worker, ClientFactory clients) {
        Plugins plugins = new Plugins(folders(worker.get("plugin.path")), folders(worker.get("shared.path")));
        Secrets secrets = new Secrets(worker, plugins);
        HostSettings settings = new HostSettings(secrets.resolve(worker).data());
        var policy = plugins.create(
                plugins.find(
                        PluginKind.OVERRIDE_POLICY,
                        settings.text("connector.client.config.override.policy", "All"),
                        null,
                        List.of()),
                ConnectorClientConfigOverridePolicy.class);
        policy.run(plugin -> plugin.configure(settings.values()));
        return new PluginEnvironment(settings, plugins, secrets, policy, clients);
    }

    private static List<Path> folders(@Nullable String list) {
        return ConnectorKeys.list(list).stream().map(Path::of).toList();
    }

    /** Publishes the metrics that plugins add (KIP-877) over JMX. */
    public static void publish(Metrics metrics) {
        JmxReporter reporter = new JmxReporter();
        reporter.contextChange(new KafkaMetricsContext("kafka.connect"));
        metrics.addReporter(reporter);
    }
    /** The client overrides that the policy forbids, each with the reason. */
    Map<String, String> forbiddenOverrides(PluginInfo plugin, Map<String, String> config) {
        Map<String, String> forbidden = new TreeMap<>();
        for (ClientType client : ClientType.values()) {
            String prefix = client.name().toLowerCase(Locale.ROOT) + ".override.";
            Map<String, Object> overrides = new HashMap<>(ConnectorKeys.below(config, prefix));
            if (overrides.isEmpty()) {
                continue;
            }
            var request = new ConnectorClientConfigRequest(
                    config.get("name"),
                    plugin.kind() == PluginKind.SINK ? ConnectorType.SINK : ConnectorType.SOURCE,
                    plugins.create(plugin, Connector.class).instance().getClass(),
                    overrides,
                    client);
            for (ConfigValue value : policy.call(rules -> rules.validate(request))) {
                value.errorMessages().forEach(error -> forbidden.put(prefix + value.name(), error));
            }
        }
        return forbidden;
    }

    @Override
    public void close() {
        policy.close();
        secrets.close();
        plugins.close();
    }
}
