package io.ottla.streams.runtime;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.streams.StreamsConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Names the given settings that have no effect on this engine. */
public final class IgnoredSettings {
    private static final Logger LOG = LoggerFactory.getLogger(IgnoredSettings.class);
    private static final Set<String> NAMES = Set.of(
            "allow.os.group.write.access",
            "built.in.metrics.version",
            "log.summary.interval.ms",
            "topology.description.push.enabled",
            "group.id",
            "transactional.id",
            "partition.assignment.strategy",
            "internal.leave.group.on.close",
            "internal.task.assignor.class");
    private static final String INTERNAL = "__";

    /** Only an assignor that the application names can follow these. */
    private static final Set<String> RACK_COSTS = Set.of(
            "rack.aware.assignment.strategy",
            "rack.aware.assignment.traffic_cost",
            "rack.aware.assignment.non_overlap_cost");

    /** In a streams group the brokers assign. */
    private static final Set<String> CLASSIC_ONLY = Set.of("task.assignor.class", "rack.aware.assignment.tags");

    private static final Pattern SET_BY_ENGINE = Pattern.compile(
            "((main[.]|restore[.]|global[.])?consumer|producer|admin)[.]((client|group|transactional)[.]id|partition[.]assignment[.]strategy)"
                    + "|(restore|global)[.]consumer[.](auto[.]offset[.]reset|group[.]instance[.]id)");
    private static final Map<String, String> SUCCESSORS = Map.of(
            "cache.max.bytes.buffering",
            "statestore.cache.max.bytes",
            "default.dsl.store",
            "dsl.store.suppliers.class",
            "default.deserialization.exception.handler",
            "deserialization.exception.handler",
            "default.production.exception.handler",
            "production.exception.handler");

    private IgnoredSettings() {}

    /** Logs one warning for each. */
    public static void warn(StreamsConfig config, boolean streamsGroup) {
        among(config.originals().keySet(), streamsGroup)
                .forEach(name -> LOG.warn("The setting {} has no effect here; see docs/streams.md of Ottla", name));
        if (config.originals().containsKey(StreamsConfig.PROCESSOR_WRAPPER_CLASS_CONFIG)) {
            LOG.warn(
                    "processor.wrapper.class has no effect unless the topology was built with a TopologyConfig that sets it");
        }
    }

    static List<String> among(Set<String> given, boolean streamsGroup) {
        return given.stream()
                .filter(name -> NAMES.contains(name)
                        || name.startsWith(INTERNAL)
                        || (streamsGroup && CLASSIC_ONLY.contains(name))
                        || (RACK_COSTS.contains(name) && (streamsGroup || !given.contains("task.assignor.class")))
                        || SET_BY_ENGINE.matcher(name).matches()
                        || (SUCCESSORS.containsKey(name) && given.contains(SUCCESSORS.get(name))))
                .sorted()
                .toList();
    }
}
