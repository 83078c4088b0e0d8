package io.ottla.connect.node;

import io.ottla.connect.plugin.PluginIndex;
import io.ottla.parts.worker.Threads;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's index of its plugin folders. It is built at first use. Thread-safe. */
public final class InstalledPlugins {
    private static final Logger log = LoggerFactory.getLogger(InstalledPlugins.class);

    private static final long RESCAN_MS = 2_000;
    private static final int MAX_TYPES = 10_000;
    private static final String UNKNOWN = "unknown";

    private final List<Path> path;
    private final Map<String, String> types = new ConcurrentHashMap<>();
    private volatile long scannedMs;
    private volatile @Nullable PluginIndex index;

    InstalledPlugins(List<Path> path) {
        this.path = path;
    }

    /** The index, after reading the folders that have changed. */
    public synchronized PluginIndex refreshed() {
        PluginIndex old = index;
        PluginIndex next = old == null ? PluginIndex.scan(path) : old.rescan();
        List<String> known = old == null ? List.of() : old.problems();
        next.problems().stream()
                .filter(problem -> !known.contains(problem))
                .forEach(problem -> log.warn("{}", problem));
        index = next;
        scannedMs = Threads.nowMs();
        if (old == null || !next.hasSameArchives(old) || types.size() >= MAX_TYPES) {
            types.clear();
        }
        return next;
    }

    /** A connector's type: source, sink, or unknown if its plugin is not installed. */
    public String type(Map<String, String> config) {
        String name = String.valueOf(config.get("connector.class"));
        String known = types.get(name);
        return known == null || (known.equals(UNKNOWN) && Threads.nowMs() - scannedMs >= RESCAN_MS)
                ? lookUp(name)
                : known;
    }

    /** A search for a missing class opens every jar, so its result is kept until an archive changes. */
    private synchronized String lookUp(String name) {
        PluginIndex current = refreshed();
        return types.computeIfAbsent(name, unused -> typeIn(current, name).orElse(UNKNOWN));
    }

    private static Optional<String> typeIn(PluginIndex plugins, String name) {
        try {
            return Optional.of(plugins.connector(name, null).kind().restName());
        } catch (ConnectException notInstalled) {
            return Optional.empty();
        }
    }
}
