package io.ottla.actors.metadata;

import java.util.Optional;

/** The rack to which a topic's leaders are pinned. */
public record LeaderRack(String name) {
    /** The topic setting. */
    public static final String SETTING = "ottla.leader.rack";

    /** Empty for a topic whose leaders may be anywhere. */
    public static Optional<LeaderRack> of(MetadataImage image, String topic) {
        return Optional.ofNullable(image.config(ConfigResource.topic(topic)).get(SETTING))
                .map(String::strip)
                .filter(name -> !name.isEmpty())
                .map(LeaderRack::new);
    }

    /** Whether the broker is registered in it. */
    public boolean has(MetadataImage image, int broker) {
        return image.node(broker)
                .flatMap(BrokerImage::rack)
                .filter(name::equals)
                .isPresent();
    }
}
