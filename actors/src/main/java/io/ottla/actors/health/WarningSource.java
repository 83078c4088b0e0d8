package io.ottla.actors.health;

import io.ottla.actors.health.state.Finding;
import java.util.function.Consumer;

/** A part of the node that can say what is wrong with it. {@link Warnings} asks from any thread, one at a time. */
public interface WarningSource {
    /**
     * Reports everything that is wrong now. Reads only memory: it must answer when a disk or an actor hangs.
     *
     * @param nowMs the time by {@link io.ottla.actors.time.Uptime}
     */
    void look(long nowMs, Consumer<Finding> found);
}
