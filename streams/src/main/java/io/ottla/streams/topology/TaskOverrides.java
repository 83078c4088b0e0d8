package io.ottla.streams.topology;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.streams.StreamsConfig;
import org.jspecify.annotations.Nullable;

/** The settings of tasks that a topology can override. As in Kafka, only a TopologyConfig with a name overrides them. */
public final class TaskOverrides {
    private static final String HANDLER = "deserialization.exception.handler";
    private static final String CACHE = "statestore.cache.max.bytes";
    private static final List<String> NAMES = List.of(
            "buffered.records.per.partition",
            "max.task.idle.ms",
            "task.timeout.ms",
            "default.timestamp.extractor",
            HANDLER,
            CACHE);
    private static final Map<String, String> DEPRECATED_NAMES =
            Map.of(HANDLER, "default." + HANDLER, CACHE, "cache.max.bytes.buffering");

    private TaskOverrides() {}

    /** The application's settings with these overrides, unless the topology has no name. */
    public static StreamsConfig apply(@Nullable String topology, Properties overrides, StreamsConfig application) {
        if (topology == null) {
            return application;
        }
        Map<String, Object> all = new HashMap<>(application.originals());
        for (String name : NAMES) {
            Object value = overrides.getOrDefault(name, overrides.get(DEPRECATED_NAMES.getOrDefault(name, name)));
            if (value != null) {
                all.put(name, value);
            }
        }
        return all.equals(application.originals()) ? application : new StreamsConfig(all);
    }
}
