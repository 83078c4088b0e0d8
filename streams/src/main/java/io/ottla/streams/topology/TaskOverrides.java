package io.ottla.streams.topology;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyConfig;
import org.jspecify.annotations.Nullable;

/** The settings of tasks that a topology can override. As in Kafka, only a TopologyConfig with a name overrides them. */
final class TaskOverrides {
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

    static StreamsConfig apply(@Nullable TopologyConfig topology, StreamsConfig application) {
        if (topology == null || !topology.isNamedTopology()) {
            return application;
        }
        Map<String, Object> all = new HashMap<>(application.originals());
        for (String name : NAMES) {
            Object value = topology.topologyOverrides.getOrDefault(
                    name, topology.topologyOverrides.get(DEPRECATED_NAMES.getOrDefault(name, name)));
            if (value != null) {
                all.put(name, value);
            }
        }
        return all.equals(application.originals()) ? application : new StreamsConfig(all);
    }
}
