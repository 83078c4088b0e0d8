package io.ottla.server.cli.apply.state;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What happens to one item.
 *
 * @param item as the files want it; as the cluster has it if it is deleted
 * @param versions the schemas to register
 */
public record Change(Action action, Item item, List<Edit> fields, List<Edit> settings, List<Schema> versions) {
    /** Whether the item appears, stays or goes. */
    public enum Action {
        CREATE,
        UPDATE,
        DELETE
    }

    /** One value that differs. A side that lacks it is empty. */
    public record Edit(String name, Optional<Value> before, Optional<Value> after) {}

    /** The item's key. */
    public Key key() {
        return item.key();
    }

    /** The settings that change. An empty value removes its setting. */
    public Map<String, Optional<String>> newSettings() {
        Map<String, Optional<String>> values = new TreeMap<>();
        settings.forEach(edit -> values.put(edit.name(), edit.after().map(Value::known)));
        return values;
    }
}
