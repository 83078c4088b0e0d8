package io.ottla.streams.topology;

import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.streams.StreamsConfig;

/**
 * Where the DSL puts repartitions and how it numbers sub-topologies. For most topologies both layouts are the same. Where
 * they differ, an application must keep the one that placed its state and wrote its unread repartition records.
 */
public enum Layout {
    /** The graph of Kafka Streams. */
    KAFKA,
    /** The graph of release 0.1.0. */
    EARLIER;

    /** The setting that names a layout: auto, kafka or 0.1.0. */
    public static final String SETTING = "topology.layout";

    /** The layout that the settings demand. Empty for auto, with which the application's commits decide. */
    public static Optional<Layout> configured(StreamsConfig config) {
        Object given = config.originals().getOrDefault(SETTING, "auto");
        return switch (String.valueOf(given).trim().toLowerCase(Locale.ROOT)) {
            case "auto" -> Optional.empty();
            case "kafka" -> Optional.of(KAFKA);
            case "0.1.0" -> Optional.of(EARLIER);
            default -> throw new ConfigException(SETTING, given, "use auto, kafka or 0.1.0");
        };
    }
}
