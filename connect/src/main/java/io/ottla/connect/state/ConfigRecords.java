package io.ottla.connect.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns changes into records of Kafka Connect's config topic. Each list is written in one transaction. */
public final class ConfigRecords {
    /** The key prefix of a log level for all workers. */
    public static final String LOGGER = "logger-cluster-";

    static final String TARGET = "target-state-";
    static final String COMMIT = "commit-";
    static final String FENCING = "tasks-fencing-";

    /** A field of a commit, which Kafka's workers ignore. */
    static final String SIGNATURE = "ottla.signature";

    private ConfigRecords() {}

    /** Creates a connector. The empty commit discards tasks that a deleted connector of this name left. */
    public static List<Entry> create(String name, Map<String, String> config, Target target) {
        return List.of(withoutTasks(name), targetState(name, target), properties(Unit.of(name), config));
    }

    /** Replaces a connector's configuration. */
    public static List<Entry> update(String name, Map<String, String> config) {
        return List.of(properties(Unit.of(name), config));
    }

    /** Stores a connector and its tasks with new signatures. Empty if they are the stored ones. */
    public static List<Entry> signedAgain(
            StoredConnector connector, Map<String, String> config, StoredConnector.Tasks tasks) {
        String name = connector.name();
        if (tasks.configs().isEmpty() || tasks.equals(connector.tasks())) {
            return config.equals(connector.config()) ? List.of() : update(name, config);
        }
        // Tasks belong to the configuration before their commit. That is an older one until the connector generates new
        // tasks.
        List<Entry> entries = new ArrayList<>(update(name, tasks.connectorConfig()));
        entries.addAll(generation(name, tasks.configs(), tasks.signature()));
        if (!tasks.connectorConfig().equals(config)) {
            entries.addAll(update(name, config));
        }
        return List.copyOf(entries);
    }

    /**
     * Deletes a connector and its tasks, whose records repeat its passwords. The count of its transactional producers stays, so that the
     * next connector of this name fences them.
     */
    public static List<Entry> delete(StoredConnector connector) {
        String name = connector.name();
        return Stream.concat(
                        Stream.of(Unit.of(name).key(), TARGET + name, COMMIT + name),
                        IntStream.range(0, connector.taskKeys()).mapToObj(task -> new Unit(name, task).key()))
                .map(Entry::tombstone)
                .toList();
    }

    /** Pauses, resumes or stops a connector. */
    public static List<Entry> target(String name, Target target) {
        Entry state = targetState(name, target);
        return target == Target.STOPPED ? List.of(withoutTasks(name), state) : List.of(state);
    }

    /** Commits the tasks that a version of the connector generated. Empty if they are outdated or already stored. */
    public static List<Entry> tasks(
            StoredConnector connector, long version, List<Map<String, String>> configs, String signature) {
        boolean stored = configs.equals(connector.tasks().configs())
                && (configs.isEmpty() || signature.equals(connector.tasks().signature()))
                && connector.config().equals(connector.tasks().connectorConfig());
        if (stored || version != connector.version() || connector.target() == Target.STOPPED) {
            return List.of();
        }
        return generation(connector.name(), configs, signature);
    }

    /** Ends the tasks that were generated from an earlier configuration. The connector generates new ones when it starts. */
    public static List<Entry> withoutOutdatedTasks(StoredConnector connector) {
        return connector.config().equals(connector.tasks().connectorConfig())
                        || connector.tasks().configs().isEmpty()
                ? List.of()
                : List.of(withoutTasks(connector.name()));
    }

    private static List<Entry> generation(String name, List<Map<String, String>> configs, String signature) {
        List<Entry> entries = new ArrayList<>();
        for (int task = 0; task < configs.size(); task++) {
            entries.add(properties(new Unit(name, task), configs.get(task)));
        }
        entries.add(new Entry(
                COMMIT + name, ConnectJson.object().put("tasks", configs.size()).put(SIGNATURE, signature)));
        return List.copyOf(entries);
    }

    /** Records that the predecessors of a task generation were fenced. Empty if that generation is outdated. */
    public static List<Entry> fenced(StoredConnector connector, long tasksVersion) {
        return connector.isFenced() || connector.tasks().version() != tasksVersion
                ? List.of()
                : List.of(new Entry(
                        FENCING + connector.name(),
                        ConnectJson.object()
                                .put("task-count", connector.tasks().configs().size())));
    }

    /** Sets a log level on all running workers. */
    public static List<Entry> logLevel(String logger, String level) {
        return List.of(new Entry(LOGGER + logger, ConnectJson.object().put("level", level)));
    }

    private static Entry properties(Unit unit, Map<String, String> config) {
        return new Entry(unit.key(), ConnectJson.tree(Map.of("properties", config)));
    }

    private static Entry withoutTasks(String name) {
        return new Entry(COMMIT + name, ConnectJson.object().put("tasks", 0));
    }

    private static Entry targetState(String name, Target target) {
        Target forOldWorkers = target == Target.STOPPED ? Target.PAUSED : target;
        return new Entry(
                TARGET + name,
                ConnectJson.object().put("state", forOldWorkers.name()).put("state.v2", target.name()));
    }
}
