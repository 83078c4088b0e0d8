package io.ottla.serdes;

import java.util.List;
import java.util.Map;

/** Finds the settings of Confluent's serializers that have no effect here. */
final class IgnoredSettings {
    private static final List<String> PREFIXES = List.of(
            "avro.",
            "json.",
            "specific.",
            "rule.",
            "validation.rules.",
            "reference.",
            "request.header.",
            "bearer.auth.",
            "proxy.",
            "latest.cache.",
            "max.retries",
            "retries.",
            "skip.known.types",
            "derive.type",
            "type.property",
            "schema.format",
            "propagate.schema.tags",
            "execution.environment",
            "key.schema.id.",
            "value.schema.id.",
            "url.randomize");
    private static final String HOST_CHECK = SerdeSettings.CLIENT_PREFIX + "ssl.endpoint.identification.algorithm";

    private IgnoredSettings() {}

    /** Their names, sorted. */
    static List<String> of(SerdeSettings settings) {
        return settings.originals().entrySet().stream()
                .filter(setting -> isIgnored(settings, setting.getKey(), setting.getValue()))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    private static boolean isIgnored(SerdeSettings settings, String name, Object value) {
        String plain = name.replace(SerdeSettings.CLIENT_PREFIX, "");
        if (name.equals(HOST_CHECK)) {
            return value.toString().isEmpty();
        }
        if (plain.equals(SerdeSettings.BEARER_SOURCE) || plain.equals(SerdeSettings.BEARER_TOKEN)) {
            return !settings.word(SerdeSettings.BEARER_SOURCE).equals("STATIC_TOKEN");
        }
        return PREFIXES.stream().anyMatch(plain::startsWith)
                && !settings.values().containsKey(name)
                && !name.matches("rule\\.executors\\..+\\.(disabled|onFailure)");
    }
}
