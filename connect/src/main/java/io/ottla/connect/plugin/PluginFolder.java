package io.ottla.connect.plugin;

import java.io.IOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One entry of a plugin path: a folder or a single archive.
 *
 * @param archives each jar or zip with its size and modification time, which reveal a change
 */
record PluginFolder(Path location, Map<Path, String> archives, List<PluginInfo> plugins, List<String> problems) {
    /** Indexes a location, unless its archives are those of the previous result. */
    static PluginFolder scan(Path location, @Nullable PluginFolder previous) throws IOException {
        Map<Path, String> archives = new TreeMap<>();
        try (Stream<Path> files = Files.walk(location, FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.filter(PluginFolder::isArchive).toList()) {
                archives.put(file, Files.size(file) + " " + Files.getLastModifiedTime(file));
            }
        }
        if (previous != null && previous.archives.equals(archives)) {
            return previous;
        }
        try (Archives open = new Archives(location, archives.keySet())) {
            Set<PluginInfo> plugins = new LinkedHashSet<>(open.declared());
            if (plugins.stream().noneMatch(plugin -> plugin.kind().isConnector())) {
                plugins.addAll(open.search(""));
            }
            return new PluginFolder(location, archives, List.copyOf(plugins), open.problems());
        }
    }
    /** Finds plugins that the service files omit, by a part of their class name. */
    List<PluginInfo> search(String name) {
        try (Archives open = new Archives(location, archives.keySet())) {
            return open.search(name);
        }
    }

    static boolean isArchive(Path file) {
        String name = file.toString().toLowerCase(Locale.ROOT);
        return (name.endsWith(".jar") || name.endsWith(".zip")) && Files.isRegularFile(file);
    }
}
