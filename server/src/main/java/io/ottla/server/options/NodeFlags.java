package io.ottla.server.options;

import io.ottla.server.address.HostAndPort;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A node's command-line flags. They override the configuration file.
 *
 * @param data {@code --data}
 * @param kafka {@code --kafka}
 * @param http {@code --http}
 * @param akka {@code --akka}
 * @param join {@code --join}, {@code --bootstrap-expect} and {@code --advertise}
 * @param set {@code --set}, and the settings that have flags of their own, by name
 */
public record NodeFlags(
        Optional<Path> data,
        Optional<HostAndPort> kafka,
        Optional<HostAndPort> http,
        Optional<HostAndPort> akka,
        JoinOptions join,
        Map<String, String> set) {
    /** What {@code --replaced-log-dir} says, as a setting. */
    public static final String REPLACED_LOG_DIRS = "ottla.replaced.log.dirs";

    public NodeFlags {
        set = Map.copyOf(set);
    }

    /** A copy of these flags with one more setting. */
    public NodeFlags with(String name, String value) {
        Map<String, String> more = new HashMap<>(set);
        more.put(name, value);
        return new NodeFlags(data, kafka, http, akka, join, more);
    }
}
