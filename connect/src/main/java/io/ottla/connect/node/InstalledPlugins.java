package io.ottla.connect.node;

import io.ottla.connect.plugin.PluginIndex;
import io.ottla.connect.plugin.PluginInfo;
import io.ottla.connect.plugin.PluginKind;
import io.ottla.parts.worker.Threads;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The node's index of its plugin folders. It is built at first use. Thread-safe. */
public final class InstalledPlugins {
    private static final Logger log = LoggerFactory.getLogger(InstalledPlugins.class);

    private static final long RESCAN_MS = 2_000;
    private static final int MAX_FOUND = 10_000;

    private final List<Path> path;
    private final Map<Query, Optional<PluginInfo>> found = new ConcurrentHashMap<>();
    private volatile long scannedMs;
    private volatile @Nullable PluginIndex index;

    private record Query(
            Set<PluginKind> kinds, String name, @Nullable String range) {}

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
        if (old == null || !next.hasSameArchives(old) || found.size() >= MAX_FOUND) {
            found.clear();
        }
        return next;
    }

    /** Forgets a plugin that has been removed. A look-up reads the folders only for one that is missing. */
    void noticeRemovals() {
        if (Threads.nowMs() - scannedMs >= RESCAN_MS) {
            var _ = refreshed();
        }
    }

    /** A connector's type: source, sink, or unknown if its plugin is not installed. */
    public String type(Map<String, String> config) {
        return find(PluginIndex.CONNECTORS, String.valueOf(config.get("connector.class")), null)
                .map(plugin -> plugin.kind().restName())
                .orElse("unknown");
    }

    /** The connector that a configuration names, in its version. */
    Optional<PluginInfo> connector(Map<String, String> config) {
        return find(
                PluginIndex.CONNECTORS,
                String.valueOf(config.get("connector.class")),
                config.get("connector.plugin.version"));
    }

    Optional<PluginInfo> find(Set<PluginKind> kinds, String name, @Nullable String range) {
        Query query = new Query(kinds, name, range);
        Optional<PluginInfo> known = found.get(query);
        return known == null || (known.isEmpty() && Threads.nowMs() - scannedMs >= RESCAN_MS) ? lookUp(query) : known;
    }

    /** A search for a missing class opens every jar, so its result is kept until an archive changes. */
    private synchronized Optional<PluginInfo> lookUp(Query query) {
        PluginIndex current = refreshed();
        return found.computeIfAbsent(query, _ -> {
            try {
                return Optional.of(current.find(query.kinds(), query.name(), query.range(), List.of()));
            } catch (ConnectException notInstalled) {
                return Optional.empty();
            }
        });
    }
}
