package io.ottla.connect.definition;

import io.ottla.connect.plugin.Loaded;
import io.ottla.connect.plugin.PluginKind;
import io.ottla.connect.plugin.Plugins;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.config.ConfigTransformer;
import org.apache.kafka.common.config.ConfigTransformerResult;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.jspecify.annotations.Nullable;

/** Resolves {@code ${provider:path:key}} references with the worker's config providers (KIP-297). */
public final class Secrets implements AutoCloseable {
    private static final String PROVIDERS = "config.providers";
    private final Map<String, Loaded<ConfigProvider>> providers = new LinkedHashMap<>();
    /** Creates the providers that the worker's settings name. */
    public Secrets(Map<String, String> worker, Plugins plugins) {
        for (String name : ConnectorKeys.list(worker.get(PROVIDERS))) {
            String prefix = PROVIDERS + "." + name;
            String className = worker.get(prefix + ".class");
            if (className == null) {
                throw new ConfigException(PROVIDERS + " names " + name + "; set " + prefix + ".class");
            }
            Loaded<ConfigProvider> provider = plugins.create(
                    plugins.find(PluginKind.CONFIG_PROVIDER, className, null, List.of()), ConfigProvider.class);
            provider.run(plugin -> plugin.configure(ConnectorKeys.below(worker, prefix + ".param.")));
            providers.put(name, provider);
        }
    }
    /** Resolves the worker's settings without plugin code. References to other providers stay as they are. */
    public static Map<String, String> resolveWithBuiltInProviders(Map<String, String> worker) {
        Map<String, String> builtIn = new HashMap<>(worker);
        builtIn.put(PROVIDERS, String.join(",", builtInProviders(worker)));
        try (Plugins plugins = new Plugins(List.of());
                Secrets secrets = new Secrets(builtIn, plugins)) {
            return secrets.resolve(worker).data();
        }
    }

    private static List<String> builtInProviders(Map<String, String> settings) {
        return ConnectorKeys.list(settings.get(PROVIDERS)).stream()
                .filter(name -> settings.getOrDefault(PROVIDERS + "." + name + ".class", "")
                        .strip()
                        .startsWith(ConfigProvider.class.getPackageName()))
                .toList();
    }

    /** Adds the node's providers to the worker's settings, unless those have their names. Other classes than Kafka's must be plugins. */
    public static void inherit(Map<String, String> node, Map<String, String> worker) {
        List<String> names = new ArrayList<>(ConnectorKeys.list(worker.get(PROVIDERS)));
        for (String name : builtInProviders(node)) {
            String prefix = PROVIDERS + "." + name + ".";
            if (!names.contains(name)) {
                names.add(name);
                ConnectorKeys.below(node, prefix).forEach((key, value) -> worker.put(prefix + key, value.strip()));
                worker.put(PROVIDERS, String.join(",", names));
            }
        }
    }

    /** The settings that still have a reference after {@link #resolve}, each with its cause. A plugin may have such a syntax itself. */
    public Map<String, String> unresolved(Map<String, String> resolved) {
        Map<String, String> causes = new TreeMap<>();
        resolved.forEach((key, value) -> {
            Matcher reference = ConfigTransformer.DEFAULT_PATTERN.matcher(String.valueOf(value));
            if (reference.matches()) {
                String name = reference.group(1);
                causes.put(
                        key,
                        providers.containsKey(name)
                                ? "the config provider " + name + " has no such value; check the path and the key"
                                : "no config provider is named " + name + "; add it to the nodes' config.providers");
            }
        });
        return causes;
    }

    /** The settings with their references replaced, and the lifetimes of the secrets in milliseconds. */
    public ConfigTransformerResult resolve(Map<String, String> config) {
        Map<String, String> data = new HashMap<>(config);
        Map<String, Long> lifetimes = new HashMap<>();
        providers.forEach((name, provider) -> {
            ConfigTransformerResult result =
                    provider.call(plugin -> new ConfigTransformer(Map.of(name, plugin)).transform(data));
            result.ttls().forEach((path, millis) -> lifetimes.put(name + ":" + path, millis));
            data.putAll(result.data());
        });
        return new ConfigTransformerResult(data, lifetimes);
    }
    /** Puts the connector's references back into derived settings, so that no secret is stored. */
    public static Map<String, String> hide(Map<String, String> derived, Map<String, String> stored) {
        Map<String, String> hidden = new HashMap<>(derived);
        stored.forEach((key, value) -> {
            if (hasReference(value)) {
                hidden.replace(key, value);
            }
        });
        return hidden;
    }

    /** The first reference in the value to one of the worker's providers. */
    public static Optional<String> referenceToProvider(String value, Map<String, String> worker) {
        List<String> providers = ConnectorKeys.list(worker.get(PROVIDERS));
        return ConfigTransformer.DEFAULT_PATTERN
                .matcher(value)
                .results()
                .filter(reference -> providers.contains(reference.group(1)))
                .map(MatchResult::group)
                .findFirst();
    }

    static boolean hasReference(@Nullable String value) {
        return value != null && ConfigTransformer.DEFAULT_PATTERN.matcher(value).find();
    }

    @Override
    public void close() {
        providers.values().forEach(Loaded::close);
    }
}
