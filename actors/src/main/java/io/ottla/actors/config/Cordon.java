package io.ottla.actors.config;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The value of {@code cordoned.log.dirs}: the log directories that get no new replicas (KIP-1066). */
public record Cordon(List<String> entries) {
    /** The setting. */
    public static final String SETTING = "cordoned.log.dirs";

    private static final String ALL = "*";

    public Cordon {
        entries = entries.stream()
                .map(String::strip)
                .filter(entry -> !entry.isEmpty())
                .toList();
    }

    /** The value that these settings have. */
    public static Cordon of(BrokerSettings settings) {
        return new Cordon(settings.getList(SETTING));
    }

    /** The value that is set for this broker while the cluster runs; it replaces the one in the node's file. */
    public static Optional<Cordon> dynamic(MetadataImage image, int broker) {
        return Optional.ofNullable(image.config(resource(broker)).get(SETTING)).map(Cordon::parse);
    }

    public static Cordon parse(String list) {
        return new Cordon(List.of(list.split(",", -1)));
    }

    /** The event that makes this the broker's dynamic value. */
    public MetadataEvent setFor(int broker) {
        return new MetadataEvent.ConfigChanged(resource(broker), SETTING, Optional.of(String.join(",", entries)));
    }

    /** The event that removes the broker's dynamic value. */
    public static MetadataEvent unsetFor(int broker) {
        return new MetadataEvent.ConfigChanged(resource(broker), SETTING, Optional.empty());
    }

    private static ConfigResource resource(int broker) {
        return new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker));
    }

    /** Whether every directory is cordoned, whichever the broker has. */
    public boolean coversAll() {
        return entries.contains(ALL);
    }

    /** Whether the directory with this absolute path is cordoned. */
    public boolean covers(String path) {
        return coversAll() || entries.stream().anyMatch(entry -> isSame(entry, path));
    }

    /** Why this value does not fit a node with these log directories; empty if it does. */
    public Optional<String> findFault(List<Path> logDirs) {
        if (coversAll()) {
            return entries.size() == 1 ? Optional.empty() : Optional.of(SETTING + " may hold * only alone");
        }
        List<String> paths = logDirs.stream()
                .map(path -> path.toAbsolutePath().normalize().toString())
                .toList();
        return entries.stream()
                .filter(entry -> paths.stream().noneMatch(path -> isSame(entry, path)))
                .findFirst()
                .map(entry -> SETTING + " names " + entry + ", which is none of the log directories " + paths);
    }

    /** Whether two texts name the same directory. A relative one must be the end of the other, because nodes differ in their working directory. */
    public static boolean isSame(String given, String absolute) {
        try {
            return Path.of(absolute).normalize().endsWith(Path.of(given).normalize());
        } catch (InvalidPathException notAPath) {
            return false;
        }
    }
}
