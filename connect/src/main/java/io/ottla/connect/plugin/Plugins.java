package io.ottla.connect.plugin;

import static java.util.Objects.requireNonNullElse;

import io.ottla.parts.worker.Threads;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** Creates plugin objects. A folder gets its class loader at first use. Thread-safe. */
public final class Plugins implements AutoCloseable {
    private static final long RESCAN_MS = 2_000;

    private final Map<Path, FolderLoader> loaders = new HashMap<>();
    private final SharedJars shared;
    private volatile PluginIndex index;
    private long scannedMs;

    private record FolderLoader(PluginFolder folder, PluginLoader loader) {}
    /** The plugins in these directories, and the built-in ones. */
    public Plugins(List<Path> pluginPath) {
        this(pluginPath, List.of());
    }

    /** The plugins in {@code pluginPath}, and the built-in ones. {@code sharedPath} has the folders of {@link SharedJars}. */
    public Plugins(List<Path> pluginPath, List<Path> sharedPath) {
        shared = new SharedJars(sharedPath);
        index = PluginIndex.scan(pluginPath);
        scannedMs = Threads.nowMs();
    }
    /** Finds the connector that a configuration names. It sees a new plugin at once, and a replaced preferred one within 2 s. */
    public PluginInfo connector(Map<String, String> config, List<Path> preferred) {
        String name = config.get("connector.class");
        if (name == null) {
            throw new ConnectException("the configuration has no connector.class; set it to an installed connector");
        }
        String version = config.get("connector.plugin.version");
        try {
            return (index.hasFolders(preferred) ? recent() : rescan())
                    .find(PluginIndex.CONNECTORS, name, version, preferred);
        } catch (ConnectException missing) {
            return rescan().find(PluginIndex.CONNECTORS, name, version, preferred);
        }
    }
    /** Finds a plugin of any kind. */
    public PluginInfo any(String name, @Nullable String range) {
        return rescan().find(EnumSet.allOf(PluginKind.class), name, range, List.of());
    }
    /** Finds a plugin. A copy in a preferred folder wins over newer ones elsewhere. */
    public PluginInfo find(PluginKind kind, String name, @Nullable String range, List<Path> preferred) {
        return index.find(Set.of(kind), name, range, preferred);
    }
    /** The class names of one kind. */
    public List<Object> names(PluginKind kind) {
        return index.all().stream()
                .filter(plugin -> plugin.kind() == kind)
                .<Object>map(PluginInfo::className)
                .distinct()
                .toList();
    }
    /** A new object of the plugin's class. */
    public <T> Loaded<T> create(PluginInfo plugin, Class<T> type) {
        return create(plugin, plugin.className(), type);
    }
    /** A new object of a class in the plugin's folder, such as its task. */
    public <T> Loaded<T> create(PluginInfo plugin, String className, Class<T> type) {
        ClassLoader loader = loader(plugin);
        return new Loaded<>(className, loader).call(name -> {
            try {
                if (loader instanceof PluginLoader own) {
                    own.loadDrivers();
                }
                return new Loaded<>(
                        type.cast(Class.forName(name, true, loader)
                                .getConstructor()
                                .newInstance()),
                        loader);
            } catch (ReflectiveOperationException | LinkageError | ClassCastException e) {
                if (e.getCause() instanceof OutOfMemoryError memory) {
                    throw memory;
                }
                throw broken(plugin, requireNonNullElse(e.getCause(), e));
            }
        });
    }
    /** Explains a missing or incompatible class with the plugin's location and its broken jars. */
    public ConnectException broken(PluginInfo plugin, Throwable cause) {
        Path location = plugin.location();
        List<String> problems =
                location == null ? List.of() : index.folder(location).problems();
        return new ConnectException(
                "cannot load " + plugin + ": " + cause + "; "
                        + (problems.isEmpty() ? "check that the plugin has all its jars" : String.join("; ", problems)),
                cause);
    }
    /** The plugin's class loader. A changed folder gets a new one; running tasks keep the old one. */
    public synchronized ClassLoader loader(PluginInfo plugin) {
        Path location = plugin.location();
        if (location == null) {
            return shared.forWorker();
        }
        PluginFolder folder = index.folder(location);
        FolderLoader known = loaders.get(location);
        if (known == null || !known.folder().equals(folder)) {
            known = new FolderLoader(folder, new PluginLoader(folder, shared.forPlugins()));
            loaders.put(location, known);
        }
        return known.loader();
    }

    /** The context loader for the worker's own threads. */
    public ClassLoader workerLoader() {
        return shared.forWorker();
    }

    private synchronized PluginIndex recent() {
        return Threads.nowMs() - scannedMs < RESCAN_MS ? index : rescan();
    }

    /** Reads the folders that have changed. */
    public synchronized PluginIndex rescan() {
        index = index.rescan();
        scannedMs = Threads.nowMs();
        return index;
    }

    @Override
    public synchronized void close() {
        loaders.values().forEach(known -> Utils.closeQuietly(known.loader(), "a plugin's class loader"));
        shared.close();
    }
}
