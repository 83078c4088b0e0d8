package io.ottla.actors.controller.state.liveness;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/** Finds the time that most nodes have reached, from their answers to heartbeats (safety rule R12). */
public final class ClockBook {
    /** Each process's time of day minus the controller's steady clock. */
    private final Map<UUID, Long> origins = new HashMap<>();

    /** A process has told its time of day. */
    public void heard(UUID process, long itsTimeMs, long steadyMs) {
        origins.put(process, itsTimeMs - steadyMs);
    }

    /** Forgets all other processes. */
    public void retain(Collection<UUID> processes) {
        origins.keySet().retainAll(processes);
    }

    /** The lower median. Empty while one node speaks for a cluster of several. */
    public Optional<Long> timeMs(int nodes, long steadyMs) {
        List<Long> sorted = origins.values().stream().sorted().toList();
        return sorted.isEmpty() || sorted.size() < Math.min(2, nodes)
                ? Optional.empty()
                : Optional.of(sorted.get((sorted.size() - 1) / 2) + steadyMs);
    }
}
