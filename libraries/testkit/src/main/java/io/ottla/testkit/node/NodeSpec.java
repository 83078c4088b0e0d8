package io.ottla.testkit.node;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How to start a node on the loopback interface. Port 0 asks for a free port.
 *
 * @param seeds the control ports of the nodes to join; empty for a node that runs alone
 */
public record NodeSpec(
        Path folder, Map<String, String> settings, List<Integer> seeds, int kafkaPort, int httpPort, int controlPort) {
    /** The address that test nodes listen on. */
    public static final String HOST = "127.0.0.1";

    /** The entry of {@code settings} that stands for {@code --first-user}. It is not passed on as a setting. */
    public static final String FIRST_USER = "testkit.first.user";

    /** The entry with that user's password. */
    public static final String FIRST_PASSWORD = "testkit.first.password";

    /** A copy of this specification with some settings added or replaced. */
    public NodeSpec with(Map<String, String> changes) {
        Map<String, String> changed = new HashMap<>(settings);
        changed.putAll(changes);
        return new NodeSpec(folder, changed, seeds, kafkaPort, httpPort, controlPort);
    }
}
