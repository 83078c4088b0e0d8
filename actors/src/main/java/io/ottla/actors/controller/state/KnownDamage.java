package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.DamagedLog;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * The damaged logs that the brokers have named in their last heartbeats. It is not journaled.
 *
 * @param byProcess by incarnation, for each process that checks its logs and has opened them all
 */
public record KnownDamage(Map<UUID, List<DamagedLog>> byProcess) implements Controller.Internal {
    public KnownDamage {
        byProcess = Map.copyOf(byProcess);
    }

    /** Whether the process is known to have no hole in this log. */
    boolean isIntact(UUID incarnation, DamagedLog log) {
        List<DamagedLog> named = byProcess.get(incarnation);
        return named != null
                && named.size() < DamagedLog.MAX_NAMED
                && named.stream().noneMatch(log::isOfPartitionOf);
    }
}
