package io.ottla.connect.definition;

import io.ottla.connect.plugin.Loaded;
import io.ottla.connect.plugin.PluginKind;
import io.ottla.connect.plugin.Plugins;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.stream.Collectors;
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
        builtIn.put(
                PROVIDERS,
                ConnectorKeys.list(worker.get(PROVIDERS)).stream()
                        .filter(name -> worker.getOrDefault(PROVIDERS + "." + name + ".class", "")
                                .startsWith(ConfigProvider.class.getPackageName()))
                        .collect(Collectors.joining(",")));
        try (Plugins plugins = new Plugins(List.of());
                Secrets secrets = new Secrets(builtIn, plugins)) {
            return secrets.resolve(worker).data();
        }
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
