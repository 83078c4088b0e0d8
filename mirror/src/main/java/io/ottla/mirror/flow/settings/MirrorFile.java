package io.ottla.mirror.flow.settings;

import io.ottla.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;

/** The properties file of {@code connect-mirror-maker}. */
public final class MirrorFile {
    private MirrorFile() {}

    /** Reads a file. Throws a {@link ConfigException} if it cannot be read. */
    public static Map<String, String> read(Path file) {
        try {
            return TextFiles.readProperties(file);
        } catch (IOException | IllegalArgumentException e) {
            throw new ConfigException(
                    "cannot read " + file + " (" + e.getClass().getSimpleName() + "): name a properties file");
        }
    }

    /** Applies {@code config.providers}. */
    public static Map<String, String> resolve(Map<String, String> file) {
        Map<String, String> resolved = new TreeMap<>();
        new AbstractConfig(new ConfigDef(), file, false)
                .originals()
                .forEach((name, value) -> resolved.put(name, value.toString().trim()));
        return resolved;
    }

    /** The pairs that copy or emit heartbeats to one of the targets. No targets means all clusters. */
    public static List<FlowSettings> flows(Map<String, String> file, List<String> targets) {
        List<String> clusters = list(file.getOrDefault("clusters", ""));
        if (clusters.size() < 2) {
            throw new ConfigException("clusters must name at least two aliases, such as: clusters = east, west");
        }
        for (String target : targets) {
            if (!clusters.contains(target)) {
                throw new ConfigException("unknown cluster " + target + ": use one of " + clusters);
            }
        }
        List<FlowSettings> pairs = new ArrayList<>();
        for (String source : clusters) {
            clusters.stream()
                    .filter(target -> !target.equals(source))
                    .forEach(target -> pairs.add(new FlowSettings(source, target, file)));
        }
        for (String name : file.keySet()) {
            if (name.contains("->") && pairs.stream().noneMatch(pair -> name.startsWith(pair.name() + "."))) {
                throw new ConfigException(name + " names no pair of clusters: use two of " + clusters);
            }
        }
        pairs.removeIf(
                pair -> !(pair.copies() || pair.interval("emit.heartbeats", 1).isPresent()));
        pairs.removeIf(pair -> !targets.isEmpty() && !targets.contains(pair.target));
        if (pairs.isEmpty()) {
            throw new ConfigException("no flow is enabled: add SOURCE->TARGET.enabled = true");
        }
        pairs.forEach(FlowSettings::check);
        return pairs;
    }

    public static List<String> list(String value) {
        return Arrays.stream(value.split(","))
                .map(String::trim)
                .filter(word -> !word.isEmpty())
                .distinct()
                .toList();
    }

    public static Map<String, String> below(Map<String, String> settings, String prefix) {
        return new HashMap<>(Utils.entriesWithPrefix(settings, prefix));
    }
}
