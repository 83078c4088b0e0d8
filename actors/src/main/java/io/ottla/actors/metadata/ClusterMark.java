package io.ottla.actors.metadata;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Notes that the nodes have done something that must happen once. It stands beside the {@link NodeSecret}, where no client can remove it. */
public final class ClusterMark {
    private static final String PREFIX = "done.";
    private static final Optional<String> TRUE = Optional.of("true");

    private final String name;

    private ClusterMark(String name) {
        this.name = PREFIX + name;
    }

    /** The records of this topic count only with a signature by the cluster's secret. */
    public static ClusterMark signed(String topic) {
        return new ClusterMark("signed." + topic);
    }

    /** The administrator was given the password of a cluster key. */
    public static ClusterMark passwordSet(String fingerprint) {
        return new ClusterMark("password." + fingerprint);
    }

    public boolean isIn(MetadataImage image) {
        return image.config(NodeSecret.PLACE).containsKey(name);
    }

    /** The change of {@link NodeSecret#PLACE} by which a node sets it. */
    public Map<String, Optional<String>> change() {
        return Map.of(name, TRUE);
    }

    /** The events for such a change; none for any other. */
    public static List<MetadataEvent> events(MetadataImage image, Map<String, Optional<String>> change) {
        return change.keySet().stream()
                .filter(name -> name.startsWith(PREFIX)
                        && !image.config(NodeSecret.PLACE).containsKey(name))
                .<MetadataEvent>map(name -> new MetadataEvent.ConfigChanged(NodeSecret.PLACE, name, TRUE))
                .toList();
    }
}
