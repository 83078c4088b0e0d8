package io.ottla.actors.metadata;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The topics whose records count only with a signature by the {@link NodeSecret}. They are noted beside it, and stay so. */
public final class SignedTopics {
    private static final String PREFIX = "signed.";
    private static final Optional<String> TRUE = Optional.of("true");

    private SignedTopics() {}

    public static boolean contains(MetadataImage image, String topic) {
        return image.config(NodeSecret.PLACE).containsKey(PREFIX + topic);
    }

    /** The change of {@link NodeSecret#PLACE} by which a node adds a topic. */
    public static Map<String, Optional<String>> adding(String topic) {
        return Map.of(PREFIX + topic, TRUE);
    }

    /** The events for such a change; none for any other. */
    public static List<MetadataEvent> added(MetadataImage image, Map<String, Optional<String>> change) {
        return change.keySet().stream()
                .filter(name -> name.startsWith(PREFIX)
                        && !image.config(NodeSecret.PLACE).containsKey(name))
                .<MetadataEvent>map(name -> new MetadataEvent.ConfigChanged(NodeSecret.PLACE, name, TRUE))
                .toList();
    }
}
