package io.ottla.connect.state;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The connectors that the records of the config topic describe. Thread-safe. */
public final class ConfigState {
    private final Map<String, Versioned> configs = new TreeMap<>();
    private final Map<String, Target> targets = new HashMap<>();
    private final Map<String, Map<Integer, Map<String, String>>> uncommitted = new HashMap<>();
    private final Map<String, StoredConnector.Tasks> tasks = new HashMap<>();
    private final Map<String, StoredConnector.Fencing> fencings = new HashMap<>();
    private final Map<String, Integer> taskKeys = new HashMap<>();

    private record Versioned(long version, Map<String, String> config) {}

    /** Applies the next record. Unknown keys and malformed values are skipped. */
    public synchronized void apply(long offset, Entry entry) {
        String key = entry.key();
        JsonNode value = entry.value();
        if (key.startsWith(ConfigRecords.TARGET)) {
            applyTarget(key.substring(ConfigRecords.TARGET.length()), value);
        } else if (value == null) {
            Unit.parse("", key).filter(unit -> !unit.hasTask()).ifPresent(unit -> delete(unit.connector()));
        } else if (key.startsWith(ConfigRecords.COMMIT) && value.path("tasks").isIntegralNumber()) {
            commit(
                    key.substring(ConfigRecords.COMMIT.length()),
                    offset,
                    value.path("tasks").asInt(),
                    value.path(ConfigRecords.SIGNATURE).asText());
        } else if (key.startsWith(ConfigRecords.FENCING)
                && value.path("task-count").isIntegralNumber()) {
            fencings.put(
                    key.substring(ConfigRecords.FENCING.length()),
                    new StoredConnector.Fencing(offset, value.path("task-count").asInt()));
        } else if (value.path("properties").isObject()) {
            Map<String, String> config = ConnectJson.strings(value.path("properties"));
            Unit.parse("", key).ifPresent(unit -> configure(unit, offset, config));
        }
    }

    /** The connector with this name. */
    public synchronized Optional<StoredConnector> connector(String name) {
        return Optional.ofNullable(configs.get(name))
                .map(stored -> new StoredConnector(
                        name,
                        stored.config(),
                        stored.version(),
                        targets.getOrDefault(name, Target.STARTED),
                        tasks.getOrDefault(name, StoredConnector.Tasks.NONE),
                        fencings.getOrDefault(name, StoredConnector.Fencing.NONE),
                        taskKeys.getOrDefault(name, 0)));
    }

    /** All connectors, sorted by name. */
    public synchronized List<StoredConnector> connectors() {
        return configs.keySet().stream()
                .flatMap(name -> connector(name).stream())
                .toList();
    }

    private void applyTarget(String name, @Nullable JsonNode value) {
        if (value == null) {
            targets.remove(name);
            return;
        }
        String state =
                value.path(value.hasNonNull("state.v2") ? "state.v2" : "state").asText();
        Arrays.stream(Target.values())
                .filter(target -> target.name().equals(state))
                .forEach(target -> targets.put(name, target));
    }

    private void configure(Unit unit, long offset, Map<String, String> config) {
        if (unit.hasTask()) {
            uncommitted
                    .computeIfAbsent(unit.connector(), name -> new HashMap<>())
                    .put(unit.task(), config);
            taskKeys.merge(unit.connector(), unit.task() + 1, Math::max);
        } else if (configs.put(unit.connector(), new Versioned(offset, config)) == null) {
            // Compaction can leave a commit in front of the only remaining record of its connector.
            tasks.computeIfPresent(
                    unit.connector(),
                    (name, early) ->
                            new StoredConnector.Tasks(early.version(), config, early.configs(), early.signature()));
        }
    }

    private void commit(String name, long offset, int count, String signature) {
        Map<Integer, Map<String, String>> written = uncommitted.getOrDefault(name, Map.of());
        uncommitted.remove(name);
        List<Map<String, String>> committed = IntStream.range(0, count).allMatch(written::containsKey)
                ? IntStream.range(0, count)
                        .mapToObj(task -> written.getOrDefault(task, Map.of()))
                        .toList()
                : List.of();
        Versioned connector = configs.get(name);
        tasks.put(
                name,
                new StoredConnector.Tasks(
                        offset, connector == null ? Map.of() : connector.config(), committed, signature));
    }

    private void delete(String name) {
        configs.remove(name);
        tasks.remove(name);
        uncommitted.remove(name);
        taskKeys.remove(name);
    }
}
