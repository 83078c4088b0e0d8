package io.ottla.connect.worker;

import io.ottla.connect.state.Assignment;
import io.ottla.connect.state.Status;
import io.ottla.connect.state.Unit;
import io.ottla.parts.worker.Threads;
import java.util.function.Consumer;

/** Creates one attempt to run a unit. No plugin code runs until the attempt's thread starts. */
interface RunFactory {
    Run create(Assignment assignment, Consumer<Status.State> onState);

    /** Runs an attempt on the calling thread. */
    default void execute(Unit unit, Run run) {
        run.run();
    }

    /** The group of the unit's thread. Threads that the plugin starts inherit it. */
    default ThreadGroup threadGroup(Unit unit) {
        return Threads.SHARED;
    }
}
