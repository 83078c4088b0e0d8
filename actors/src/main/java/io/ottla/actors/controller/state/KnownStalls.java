package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.StallReport;
import java.util.Map;
import java.util.UUID;

/**
 * The stalls that the brokers have named in their last heartbeats. It is not journaled.
 *
 * @param nowMs a clock that never goes back
 * @param stallMs how long something has stood still before it is reported
 * @param byProcess by incarnation, for each process that has named any
 */
public record KnownStalls(long nowMs, long stallMs, Map<UUID, StallReport> byProcess) implements Controller.Internal {
    public KnownStalls {
        byProcess = Map.copyOf(byProcess);
    }
}
