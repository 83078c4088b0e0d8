package io.ottla.connect.node;

import io.ottla.connect.state.StoredConnector;
import io.ottla.connect.state.Unit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/**
 * The plugin folders that each connector keeps, so that a task that restarts by itself or moves here takes no newer version.
 * A node chooses the newest at its start, after an edit of the connector, and after a request to restart it. Thread-safe.
 */
final class KeptPlugins {
    private final Abilities abilities;
    private final ToLongFunction<Unit> lastRestart;
    private volatile Map<String, Choice> choices = Map.of();

    private record Occasion(long version, long restart) {}

    private record Choice(Occasion occasion, List<String> folders) {}

    KeptPlugins(Abilities abilities, ToLongFunction<Unit> lastRestart) {
        this.abilities = abilities;
        this.lastRestart = lastRestart;
    }

    /** Makes the choices that are due. Reads the plugin folders. */
    synchronized void choose(List<StoredConnector> connectors) {
        Map<String, Choice> next = new HashMap<>();
        boolean scanned = false;
        for (StoredConnector connector : connectors) {
            Occasion occasion = occasion(connector);
            Choice known = choices.get(connector.name());
            boolean current = known != null && known.occasion().equals(occasion);
            if (!current && !scanned) {
                var _ = abilities.plugins().refreshed();
                scanned = true;
            }
            // A plugin that was missing may have been installed since.
            next.put(
                    connector.name(),
                    known != null && current && !known.folders().isEmpty()
                            ? known
                            : new Choice(occasion, abilities.folders(connector.config())));
        }
        choices = next;
    }

    /** The folders by connector. One whose choice is due has none, and takes the newest. */
    Map<String, List<String>> folders(List<StoredConnector> connectors) {
        Map<String, List<String>> folders = new HashMap<>();
        for (StoredConnector connector : connectors) {
            Choice known = choices.get(connector.name());
            if (known != null && known.occasion().equals(occasion(connector))) {
                folders.put(connector.name(), known.folders());
            }
        }
        return folders;
    }

    private Occasion occasion(StoredConnector connector) {
        return new Occasion(connector.version(), lastRestart.applyAsLong(Unit.of(connector.name())));
    }
}
