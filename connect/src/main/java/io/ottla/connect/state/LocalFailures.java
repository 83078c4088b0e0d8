package io.ottla.connect.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Finds the connectors whose tasks keep failing on this node and work on another, as when only this machine cannot reach a service. The
 * node then says that it cannot run them, and the tasks move. Time is an argument. Not thread-safe.
 */
public final class LocalFailures {
    /** Then the node offers to run the connector again. */
    static final long AVOID_MS = 3_600_000;

    private final String self;
    /** How often each stalled task had restarted when its stall was first seen. */
    private final Map<Unit, Long> restartsAtStall = new HashMap<>();

    private final Map<String, Avoided> avoided = new HashMap<>();

    /** An edit or an operator's restart raises the version. */
    private record Avoided(long version, long sinceMs) {}

    /** For the node of this name. */
    public LocalFailures(String self) {
        this.self = self;
    }

    /** The connectors that this node should not run. */
    public Set<String> find(
            List<StoredConnector> connectors,
            Function<Unit, StatusState.Stored> statuses,
            Function<Unit, Long> lastRestart,
            long nowMs) {
        Map<Unit, Long> before = Map.copyOf(restartsAtStall);
        Map<String, Avoided> known = Map.copyOf(avoided);
        restartsAtStall.clear();
        avoided.clear();
        for (StoredConnector connector : connectors) {
            long version = connector.version() + lastRestart.apply(Unit.of(connector.name()));
            Avoided earlier = known.get(connector.name());
            if (earlier != null && earlier.version() == version && nowMs - earlier.sinceMs() < AVOID_MS) {
                avoided.put(connector.name(), earlier);
            } else if (failsOnlyHere(connector, statuses, before)) {
                avoided.put(connector.name(), new Avoided(version, nowMs));
            }
        }
        return Set.copyOf(avoided.keySet());
    }

    /** A task that stays failed or hangs does not restart, and must not move: it would write its records again. */
    private boolean failsOnlyHere(
            StoredConnector connector, Function<Unit, StatusState.Stored> statuses, Map<Unit, Long> before) {
        int here = 0;
        int failing = 0;
        boolean worksElsewhere = false;
        for (Unit task : connector.taskUnits()) {
            StatusState.Stored stored = statuses.apply(task);
            Status status = stored.status();
            if (!stored.worker().equals(self)) {
                worksElsewhere |=
                        status.state() == Status.State.RUNNING && status.stall().isEmpty() && status.hasRecords();
                continue;
            }
            here++;
            if (status.stall().isPresent()) {
                long first = before.getOrDefault(task, status.restarts());
                restartsAtStall.put(task, first);
                failing += status.restarts() > first ? 1 : 0;
            }
        }
        return worksElsewhere && here > 0 && failing == here;
    }
}
