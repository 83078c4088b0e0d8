package io.ottla.connect.definition;

import io.ottla.connect.plugin.Loaded;
import io.ottla.connect.plugin.PluginKind;
import io.ottla.connect.plugin.Plugins;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * A converter, transform or predicate as a configuration names it.
 *
 * @param key the setting that holds its class
 * @param prefix the prefix of its own settings
 * @param settings its own settings, without the prefix
 */
public record Component(
        PluginKind kind,
        String key,
        String prefix,
        @Nullable String className,
        @Nullable String version,
        Map<String, String> settings) {
    static final List<String> CONVERTERS = List.of("key.converter", "value.converter", "header.converter");
    /** The converter under {@code key.converter}, {@code value.converter} or {@code header.converter}. */
    public static Component converter(Map<String, String> config, String key) {
        Map<String, String> settings = ConnectorKeys.below(config, key + ".");
        settings.put("converter.type", key.substring(0, key.indexOf('.')));
        return new Component(
                key.startsWith("header") ? PluginKind.HEADER_CONVERTER : PluginKind.CONVERTER,
                key,
                key + ".",
                config.get(key),
                settings.remove("plugin.version"),
                settings);
    }
    /** The converters, transforms and predicates of a connector. The worker's settings name the converters that it does not. */
    public static List<Component> all(Map<String, String> config, Map<String, String> worker) {
        List<Component> all = new ArrayList<>();
        CONVERTERS.forEach(key -> all.add(converter(config.get(key) == null ? worker : config, key)));
        ConnectorKeys.list(config.get("transforms")).forEach(alias -> all.add(transform(config, alias)));
        ConnectorKeys.list(config.get("predicates")).forEach(alias -> all.add(predicate(config, alias)));
        return all;
    }

    /** The transform with this alias. */
    public static Component transform(Map<String, String> config, String alias) {
        Component transform = typed(PluginKind.TRANSFORMATION, config, "transforms." + alias + ".");
        transform.settings.keySet().removeAll(Set.of("predicate", "negate"));
        return transform;
    }
    /** The predicate with this alias. */
    public static Component predicate(Map<String, String> config, String alias) {
        return typed(PluginKind.PREDICATE, config, "predicates." + alias + ".");
    }

    private static Component typed(PluginKind kind, Map<String, String> config, String prefix) {
        Map<String, String> settings = ConnectorKeys.below(config, prefix);
        return new Component(
                kind, prefix + "type", prefix, settings.get("type"), settings.remove("plugin.version"), settings);
    }
    /** The group of its settings in a validation, such as {@code Transforms: ALIAS}. Converters have none. */
    Optional<String> group() {
        if (CONVERTERS.contains(key)) {
            return Optional.empty();
        }
        String alias = prefix.substring(prefix.indexOf('.') + 1, prefix.length() - 1);
        return Optional.of((kind == PluginKind.PREDICATE ? "Predicates: " : "Transforms: ") + alias);
    }

    /** A new object that is not configured yet. A copy in a preferred folder wins. */
    public <T> Loaded<T> create(Plugins plugins, List<Path> preferred, Class<T> type) {
        if (className == null) {
            throw new ConnectException(key + " is missing; set it to a class name");
        }
        return plugins.create(plugins.find(kind, className, version, preferred), type);
    }
}
