package io.ottla.connect.node;

import io.ottla.connect.definition.Component;
import io.ottla.connect.definition.HostSettings;
import io.ottla.connect.plugin.PluginInfo;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Judges whether this node can run a connector, without running any plugin. It may read the plugin folders. */
record Abilities(InstalledPlugins plugins, HostSettings worker, BooleanSupplier cutOff) {
    private static final String REGISTRY = "schema.registry.url";

    /**
     * Whether this node can run the connector. Its class, converters, transforms and predicates must be installed. Its
     * converters must find a registry. The worker must have transactions if the connector requires them. A node that is
     * cut off from a leader can run none.
     */
    boolean canRun(Map<String, String> config) {
        return !cutOff.getAsBoolean()
                && (hasReference(config.get("connector.class"), config.get("connector.plugin.version"))
                        || plugins.connector(config).isPresent())
                && !worker.lacksExactlyOnceFor(config)
                && Component.all(config, worker.values()).stream().allMatch(this::canRun);
    }

    /** The folders with the newest versions of the connector and its components. Empty while the connector is not installed. */
    List<String> folders(Map<String, String> config) {
        Stream<PluginInfo> components =
                Component.all(config, worker.values()).stream().flatMap(component -> find(component).stream());
        return plugins.connector(config)
                .map(connector -> Stream.concat(Stream.of(connector), components)
                        .flatMap(plugin -> Stream.ofNullable(plugin.location()))
                        .map(Path::toString)
                        .distinct()
                        .toList())
                .orElse(List.of());
    }

    private Optional<PluginInfo> find(Component component) {
        return Optional.ofNullable(component.className())
                .flatMap(name -> plugins.find(Set.of(component.kind()), name, component.version()));
    }

    /** Equal on nodes whose tasks write alike. */
    int fingerprint() {
        return List.of(worker.exactlyOnce(), simpleName("key.converter"), simpleName("value.converter"))
                .toString()
                .hashCode();
    }

    private String simpleName(String converter) {
        return worker.text(converter, "").replaceAll(".*[.]|Converter$", "");
    }

    private boolean canRun(Component component) {
        String name = component.className();
        if (name == null || hasReference(name, component.version())) {
            return true;
        }
        Optional<PluginInfo> plugin = find(component);
        boolean hasRegistry =
                component.settings().containsKey(REGISTRY) || worker.values().containsKey(REGISTRY);
        return plugin.isPresent() && (hasRegistry || !plugin.get().isRegistryConverter());
    }

    /** Only a worker process can resolve a reference to a config provider. */
    private static boolean hasReference(@Nullable String name, @Nullable String version) {
        return (name + version).contains("${");
    }
}
