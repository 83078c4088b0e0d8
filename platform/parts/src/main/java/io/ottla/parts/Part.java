package io.ottla.parts;

import io.ottla.web.RouteSource;
import io.ottla.web.health.HealthCheck;
import java.util.List;
import org.apache.kafka.common.config.AbstractConfig;

/**
 * A service of the platform beside the broker. The node finds parts with {@link java.util.ServiceLoader}, checks their
 * settings before anything starts, and starts those whose role it has.
 */
public interface Part {
    /** The role of a part that runs on every node. */
    String EVERY_NODE = "*";

    /** The name in metrics and log lines, such as {@code rest}. */
    String name();

    /** The word in {@code --roles} that selects it. */
    String role();

    /** Its settings. They are known, checked and documented also on nodes without the role. */
    SettingGroup settings();

    /** The ports on which it listens itself, on all interfaces. Parts that only have routes need none. */
    default List<Integer> ports(AbstractConfig settings) {
        return List.of();
    }

    /** Checks the files and values that the settings name, before the node creates anything. Throws ConfigException. */
    default void check(AbstractConfig settings) {}

    /**
     * Starts the part, once for each incarnation of the node. The broker may not serve yet. This delays every start of a
     * node, so threads, clients and processes must wait for the first use.
     */
    Running start(PartContext node);

    /**
     * A started part.
     *
     * @param routes served on the HTTP port, behind its access control
     * @param health shown by {@code /health/ready}
     * @param stop called after the HTTP port has closed and before the broker stops
     */
    record Running(RouteSource routes, HealthCheck health, AutoCloseable stop) {}
}
