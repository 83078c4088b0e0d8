package io.ottla.streams.runtime.earlier;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.streams.StreamsConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Settings that {@link StreamsConfig} refuses as Kafka's does, but that an application ran with on 0.1.0. They change no result. */
public final class SparedSettings {
    private static final Logger log = LoggerFactory.getLogger(SparedSettings.class);
    private static final String PUSH = ".*enable\\.metrics\\.push";

    /** Each pattern matches the names of settings that are checked together. */
    private static final List<String> SPARED = List.of(
            "built\\.in\\.metrics\\.version",
            "rack\\.aware\\.assignment\\.strategy",
            "rack\\.aware\\.assignment\\.tags|client\\.tag\\..*",
            PUSH);

    private SparedSettings() {}

    /** The settings of an instance, without those that are spared and wrong. It warns of them. */
    public static StreamsConfig config(Map<?, ?> given) {
        try {
            return new StreamsConfig(given);
        } catch (ConfigException refused) {
            return withoutWrongOnes(given);
        }
    }

    private static StreamsConfig withoutWrongOnes(Map<?, ?> given) {
        Map<Object, Object> kept = new HashMap<>(given);
        kept.keySet().removeIf(name -> SPARED.stream().anyMatch(String.valueOf(name)::matches));
        StreamsConfig config = new StreamsConfig(kept);
        for (String names : SPARED) {
            Map<Object, Object> wanted = new HashMap<>(given);
            wanted.keySet().removeIf(name -> !String.valueOf(name).matches(names));
            kept.putAll(wanted);
            try {
                config = new StreamsConfig(kept);
            } catch (ConfigException wrong) {
                log.warn("ignoring {}, which Kafka Streams refuses: {}", wanted.keySet(), wrong.getMessage());
                kept.keySet().removeAll(wanted.keySet());
                if (names.equals(PUSH)) {
                    // A client for which it was turned off must not begin to send metrics.
                    kept.put(StreamsConfig.ENABLE_METRICS_PUSH_CONFIG, false);
                    config = new StreamsConfig(kept);
                }
            }
        }
        return config;
    }
}
