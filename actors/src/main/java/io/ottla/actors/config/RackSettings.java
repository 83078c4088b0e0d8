package io.ottla.actors.config;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.LeaderRack;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.limits.level.Capability;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/** The settings by which a topic keeps its traffic within racks. */
public final class RackSettings {
    /** The setting of a topic, and the brokers' default for it, that says how followers in other racks get new records. */
    public static final String PATH = "ottla.replication.path";

    private static final String STORE = "store";

    private RackSettings() {}

    /** Whether the topic replicates through the store. The default leaves out the services' topics, whose names begin with an underscore. */
    public static boolean usesStore(MetadataImage image, String topic, BrokerSettings broker) {
        String own = image.config(ConfigResource.topic(topic)).get(PATH);
        boolean wanted = own == null ? !topic.startsWith("_") && isStore(broker.getString(PATH)) : isStore(own);
        return wanted && !Topic.isInternal(topic) && image.allows(Capability.RACK_PATHS);
    }

    /** The first topic by name that replicates through the store. It looks at every topic. */
    public static Optional<String> anyUsingStore(MetadataImage image, BrokerSettings broker) {
        return image.topics().all().stream()
                .map(TopicImage::name)
                .filter(topic -> usesStore(image, topic, broker))
                .min(Comparator.naturalOrder());
    }

    private static boolean isStore(@Nullable String path) {
        return path != null && path.strip().equals(STORE);
    }

    /** Why a topic cannot get these settings; empty if it can. */
    public static Optional<String> findFault(MetadataImage image, String topic, Map<String, String> overrides) {
        Optional<String> needsLevel = Stream.of(PATH, LeaderRack.SETTING)
                .filter(name -> overrides.containsKey(name) && !image.allows(Capability.RACK_PATHS))
                .map(Capability.RACK_PATHS::neededBy)
                .findFirst();
        return Topic.isInternal(topic) && isStore(overrides.get(PATH))
                ? Optional.of("Topic '" + topic + "' belongs to a coordinator, and cannot replicate through the store.")
                : needsLevel;
    }
}
