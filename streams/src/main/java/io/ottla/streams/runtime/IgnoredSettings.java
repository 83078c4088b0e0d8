package io.ottla.streams.runtime;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.streams.StreamsConfig;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Names the given settings that have no effect on this engine. */
final class IgnoredSettings {
    private static final Logger LOG = LoggerFactory.getLogger(IgnoredSettings.class);
    private static final Set<String> NAMES = Set.of(
            "allow.os.group.write.access",
            "built.in.metrics.version",
            "log.summary.interval.ms",
            "state.cleanup.dir.max.age.ms",
            "task.assignor.class",
            "upgrade.from",
            "group.id",
            "transactional.id",
            "partition.assignment.strategy",
            "internal.leave.group.on.close",
            "internal.task.assignor.class");
    private static final List<String> PREFIXES = List.of("rack.aware.assignment.", "client.tag.", "__");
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

    static void warn(StreamsConfig config, boolean streamsGroup) {
        among(config.originals().keySet()).stream()
                .filter(name -> !streamsGroup || !name.startsWith(StreamsConfig.CLIENT_TAG_PREFIX))
                .forEach(name -> LOG.warn("The setting {} has no effect here; see docs/streams.md of Ottla", name));
        if (config.originals().containsKey(StreamsConfig.PROCESSOR_WRAPPER_CLASS_CONFIG)) {
            LOG.warn(
                    "processor.wrapper.class has no effect unless the topology was built with a TopologyConfig that sets it");
        }
    }

    static List<String> among(Set<String> given) {
        return given.stream()
                .filter(name -> NAMES.contains(name)
                        || PREFIXES.stream().anyMatch(name::startsWith)
                        || SET_BY_ENGINE.matcher(name).matches()
                        || (SUCCESSORS.containsKey(name) && given.contains(SUCCESSORS.get(name))))
                .sorted()
                .toList();
    }
}
