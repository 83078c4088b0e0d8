package io.ottla.testkit;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Tells Spring Boot where a cluster is. It reads system properties before its own files. */
final class SpringProperties {
    private SpringProperties() {}

    /** Sets the properties, and returns what restores the earlier ones. */
    static Runnable set(OttlaCluster cluster) {
        Map<String, Optional<String>> earlier = new HashMap<>();
        Map.of(
                        "spring.kafka.bootstrap-servers", cluster.bootstrapServers(),
                        "spring.embedded.kafka.brokers", cluster.bootstrapServers(),
                        "spring.kafka.properties.schema.registry.url", cluster.httpUrl())
                .forEach((name, value) -> earlier.put(name, Optional.ofNullable(System.setProperty(name, value))));
        return () -> earlier.forEach((name, value) ->
                value.ifPresentOrElse(old -> System.setProperty(name, old), () -> System.clearProperty(name)));
    }
}
