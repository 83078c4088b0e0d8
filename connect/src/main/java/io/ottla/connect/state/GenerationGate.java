package io.ottla.connect.state;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Keeps a connector's new tasks from starting until its former tasks have ended on all nodes. A new task may get a source
 * partition of any of them, and must read the offset of its last commit. Time is an argument. Not thread-safe.
 */
public final class GenerationGate {
    private final long timeoutMs;
    private final Predicate<StoredConnector> isSink;
    private final Map<String, Gate> gates = new HashMap<>();

    /**
     * What a node tells the others in its heartbeat.
     *
     * @param newest the newest generation of tasks that it has read, of any connector
     * @param ending the connectors of which it still runs tasks that it knows to be outdated
     */
    public record Outlook(long newest, Set<String> ending) {}

    private record Gate(long generation, long sinceMs, boolean open) {}

    /** New tasks wait at most this long, unless a sink's former task is known to run. Its worker ends that, by exiting if it must. */
    public GenerationGate(long timeoutMs, Predicate<StoredConnector> isSink) {
        this.isSink = isSink;
        this.timeoutMs = timeoutMs;
    }

    /**
     * Opens the gates that may open, and returns this node's outlook. A gate stays open until the next generation.
     *
     * @param running the units that are assigned to this node's workers or still stopping
     * @param others the outlooks of the other live nodes
     */
    public Outlook advance(
            List<StoredConnector> connectors, Set<Unit> running, Collection<Outlook> others, long nowMs) {
        Set<String> ending = new TreeSet<>();
        running.stream().filter(Unit::hasTask).forEach(task -> ending.add(task.connector()));
        Set<String> names = new HashSet<>();
        long newest = -1;
        for (StoredConnector connector : connectors) {
            String name = connector.name();
            long generation = connector.tasks().version();
            Gate gate = gates.get(name);
            if (gate == null || gate.generation() != generation) {
                gate = new Gate(generation, nowMs, false);
            }
            boolean formerRuns = ending.contains(name)
                    || others.stream().anyMatch(other -> other.ending().contains(name));
            boolean open = gate.open()
                    || (nowMs - gate.sinceMs() >= timeoutMs && !(formerRuns && isSink.test(connector)))
                    || (!formerRuns && others.stream().allMatch(other -> other.newest() >= generation));
            gates.put(name, new Gate(generation, gate.sinceMs(), open));
            if (open) {
                ending.remove(name);
            }
            names.add(name);
            newest = Math.max(newest, generation);
        }
        gates.keySet().retainAll(names);
        return new Outlook(newest, ending);
    }

    /** Whether the assignment may run, as of the last {@link #advance}. */
    public boolean admits(Assignment assignment) {
        Gate gate = gates.get(assignment.unit().connector());
        return !assignment.unit().hasTask() || (gate != null && gate.open());
    }

    /** The generations whose former tasks have ended, by connector. */
    public Map<String, Long> open() {
        Map<String, Long> open = new HashMap<>();
        gates.forEach((name, gate) -> {
            if (gate.open()) {
                open.put(name, gate.generation());
            }
        });
        return open;
    }
}
