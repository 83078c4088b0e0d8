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

    /** Records the time of day that a process has reported. */
    public void heard(UUID process, long itsTimeMs, long steadyMs) {
        origins.put(process, itsTimeMs - steadyMs);
    }

    /** Forgets all processes except these. */
    public void retain(Collection<UUID> processes) {
        origins.keySet().retainAll(processes);
    }

    /** The lower median of the nodes' times of day. Empty until two nodes have reported, or one in a cluster of one node. */
    public Optional<Long> timeMs(int nodes, long steadyMs) {
        List<Long> sorted = origins.values().stream().sorted().toList();
        return sorted.isEmpty() || sorted.size() < Math.min(2, nodes)
                ? Optional.empty()
                : Optional.of(sorted.get((sorted.size() - 1) / 2) + steadyMs);
    }
}
