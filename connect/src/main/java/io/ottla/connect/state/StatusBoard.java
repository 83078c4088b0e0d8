package io.ottla.connect.state;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The statuses that this node knows better than the status topic does, each with its stall: those of its own units, and of
 * units on which nobody reports. Time is an argument. Thread-safe.
 */
public final class StatusBoard {
    private static final long SILENCE_MS = 10_000;

    private final String self;
    private final long limitMs;
    private final StatusState topic;
    private final Placement placement;
    private final Map<Unit, UnitWatch> watches = new HashMap<>();
    private final Map<String, Long> ownLimits = new HashMap<>();
    private volatile Map<Unit, StatusState.Stored> judged = Map.of();

    /** What this node's worker says about a unit. */
    public record Local(Status status, @Nullable Activity activity) {}

    /** A board on which a unit is stalled after the limit. */
    public StatusBoard(String self, long limitMs, StatusState topic, Placement placement) {
        this.self = self;
        this.limitMs = limitMs;
        this.topic = topic;
        this.placement = placement;
    }

    /** Takes the limits of the connectors that have their own. */
    public synchronized void limit(List<StoredConnector> connectors) {
        ownLimits.clear();
        connectors.forEach(connector -> connector.stallMs().ifPresent(own -> ownLimits.put(connector.name(), own)));
    }

    /**
     * Judges all units that ought to exist.
     *
     * @param suspension why this node runs nothing, and cannot vouch for what it has read of other nodes
     */
    public synchronized void update(List<Unit> units, Map<Unit, Local> local, Optional<String> suspension, long nowMs) {
        watches.keySet().retainAll(new HashSet<>(units));
        Map<Unit, StatusState.Stored> next = new HashMap<>();
        for (Unit unit : units) {
            Optional<String> owner = placement.owner(unit);
            boolean own = owner.equals(Optional.of(self));
            if (!own && suspension.isEmpty() && topic.reported(unit, owner).isPresent()) {
                watches.remove(unit);
                topic.stall(unit).ifPresent(_ -> watch(unit));
                continue;
            }
            UnitWatch watch = watch(unit);
            Local report = own ? local.get(unit) : null;
            Status status = Status.of(Status.State.UNASSIGNED, null);
            if (suspension.isPresent()) {
                watch.blocked(suspension.get(), nowMs);
            } else if (report != null) {
                status = observe(watch, report, nowMs);
            } else {
                watch.absent(
                        owner.map(node -> "node " + NodeName.address(node) + " has not started it")
                                .orElse("no live node owns it"),
                        nowMs);
            }
            next.put(
                    unit,
                    new StatusState.Stored(
                            owner.orElse(""),
                            watch.stall(nowMs, ownLimits.getOrDefault(unit.connector(), limitMs))
                                    .map(status::with)
                                    .orElse(status)));
        }
        judged = next;
    }

    /** A stall that the unit's last owner has published goes on until the unit makes progress. */
    private UnitWatch watch(Unit unit) {
        return watches.computeIfAbsent(unit, _ -> {
            UnitWatch watch = new UnitWatch();
            topic.stall(unit).ifPresent(stall -> watch.blocked(stall.reason(), stall.sinceMs()));
            return watch;
        });
    }

    private Status observe(UnitWatch watch, Local report, long nowMs) {
        Activity activity = report.activity();
        watch.observe(report.status(), activity, nowMs);
        if (activity != null && nowMs - activity.atMs() >= Math.min(SILENCE_MS, limitMs)) {
            watch.blocked("its worker process does not answer", nowMs);
            return report.status().withoutLag();
        }
        return report.status();
    }

    /** The units that this node has judged. */
    public Map<Unit, StatusState.Stored> judged() {
        return judged;
    }

    /** The status of any unit. */
    public StatusState.Stored status(Unit unit, long nowMs) {
        StatusState.Stored known = judged.get(unit);
        return known == null ? topic.of(unit, placement.owner(unit), nowMs) : known;
    }
}
