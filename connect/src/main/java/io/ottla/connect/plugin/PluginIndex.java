package io.ottla.connect.plugin;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.maven.artifact.versioning.DefaultArtifactVersion;
import org.apache.maven.artifact.versioning.InvalidVersionSpecificationException;
import org.apache.maven.artifact.versioning.VersionRange;
import org.jspecify.annotations.Nullable;

/** The installed plugins, found without running any of their code. Immutable. */
public final class PluginIndex {
    /** The kinds of connectors. */
    public static final Set<PluginKind> CONNECTORS = Set.of(PluginKind.SOURCE, PluginKind.SINK);

    private final List<Path> pluginPath;
    private final Map<Path, PluginFolder> folders = new TreeMap<>();
    private final List<String> problems = new ArrayList<>();

    private PluginIndex(List<Path> pluginPath) {
        this.pluginPath = List.copyOf(pluginPath);
    }
    /** Indexes each folder and archive directly inside these directories. A missing directory counts as empty. */
    public static PluginIndex scan(List<Path> pluginPath) {
        return new PluginIndex(pluginPath).rescan();
    }
    /** The current state of the same directories. Only changed plugins are read again. */
    public PluginIndex rescan() {
        PluginIndex next = new PluginIndex(pluginPath);
        for (Path root : pluginPath) {
            if (!Files.exists(root)) {
                continue;
            }
            try (Stream<Path> entries = Files.isDirectory(root) ? Files.list(root) : Stream.of(root)) {
                entries.forEach(location -> next.add(location, folders.get(location)));
            } catch (IOException | UncheckedIOException e) {
                next.problems.add(root + " cannot be listed: " + e);
            }
        }
        return next;
    }

    private void add(Path location, @Nullable PluginFolder previous) {
        try {
            PluginFolder folder = PluginFolder.scan(location, previous);
            folders.put(location, folder);
            problems.addAll(folder.problems());
        } catch (IOException | UncheckedIOException e) {
            problems.add(location + " cannot be read: " + e);
        }
    }
    /** The built-in and the installed plugins. */
    public List<PluginInfo> all() {
        return Stream.concat(
                        BuiltInPlugins.DECLARED.stream(),
                        folders.values().stream().flatMap(folder -> folder.plugins().stream()))
                .toList();
    }
    /** Whether both were read from the same archives. */
    public boolean hasSameArchives(PluginIndex other) {
        return folders.equals(other.folders);
    }

    /** One line for each broken or conflicting archive. */
    public List<String> problems() {
        return List.copyOf(problems);
    }
    /**
     * The newest connector of this name within the range.
     *
     * @throws ConnectException if there is none, or if the alias is ambiguous
     */
    public PluginInfo connector(String nameOrAlias, @Nullable String versionRange) {
        return find(CONNECTORS, nameOrAlias, versionRange, List.of());
    }

    /**
     * The newest plugin of these kinds with this name, within the range. A copy in a preferred folder wins over the others. An earlier
     * preferred folder wins over a later one.
     */
    public PluginInfo find(Set<PluginKind> kinds, String name, @Nullable String range, List<Path> preferred) {
        List<PluginInfo> named = candidates(kinds, name.strip());
        if (named.isEmpty()) {
            throw new ConnectException("no plugin is named " + name + "; add it to " + pluginPath + " or use one of "
                    + classNames(all().stream().filter(plugin -> kinds.contains(plugin.kind())))
                    + (problems.isEmpty() ? "" : "; " + String.join("; ", problems)));
        }
        List<String> classes = classNames(named.stream());
        if (classes.size() > 1) {
            throw new ConnectException(name + " is ambiguous; use one of " + classes);
        }
        return named.stream()
                .filter(plugin -> range == null
                        || range.isBlank()
                        || range.equals("latest")
                        || parse(range.strip()).containsVersion(version(plugin)))
                .max(Comparator.comparingInt((PluginInfo plugin) -> preference(plugin.location(), preferred))
                        .thenComparing(PluginIndex::version))
                .orElseThrow(() -> new ConnectException(name + " has no version " + range + "; use one of "
                        + named.stream().map(PluginInfo::version).toList()));
    }

    private static int preference(@Nullable Path location, List<Path> preferred) {
        return location != null && preferred.contains(location) ? preferred.size() - preferred.indexOf(location) : 0;
    }

    /** Whether there are such folders, and it has read them all. */
    boolean hasFolders(List<Path> locations) {
        return !locations.isEmpty() && folders.keySet().containsAll(locations);
    }

    PluginFolder folder(Path location) {
        PluginFolder folder = folders.get(location);
        if (folder == null) {
            throw new ConnectException(location + " was removed; install the plugin again");
        }
        return folder;
    }

    private List<PluginInfo> candidates(Set<PluginKind> kinds, String name) {
        List<PluginInfo> found = matching(all().stream(), kinds, name);
        if (found.isEmpty() && !name.isEmpty()) {
            found = matching(folders.values().stream().flatMap(folder -> folder.search(name).stream()), kinds, name);
        }
        return found.isEmpty()
                ? BuiltInPlugins.named(name).stream()
                        .filter(plugin -> kinds.contains(plugin.kind()))
                        .toList()
                : found;
    }

    private static List<PluginInfo> matching(Stream<PluginInfo> plugins, Set<PluginKind> kinds, String name) {
        return plugins.filter(plugin -> kinds.contains(plugin.kind()) && plugin.isNamed(name))
                .toList();
    }

    private static List<String> classNames(Stream<PluginInfo> plugins) {
        return plugins.map(PluginInfo::className).distinct().sorted().toList();
    }

    private static DefaultArtifactVersion version(PluginInfo plugin) {
        return new DefaultArtifactVersion(plugin.version());
    }
    /** A plain version means exactly that version (KIP-891). */
    private static VersionRange parse(String range) {
        try {
            return VersionRange.createFromVersionSpec(
                    range.startsWith("[") || range.startsWith("(") ? range : "[" + range + "]");
        } catch (InvalidVersionSpecificationException e) {
            throw new ConnectException(range + " is not a version range; write 1.2 or [1.2,2.0)", e);
        }
    }
}
