package io.ottla.tier.work;

import java.io.IOException;
import java.util.function.Consumer;

/** Runs jobs that wait for the store, and brings their outcomes back to the worker's thread. */
record Jobs(WorkerHost host) {
    interface Job<T> {
        T run() throws IOException;
    }

    <T> void run(Lane lane, Job<T> job, Consumer<T> done, Consumer<Throwable> failed) {
        host.execute(lane, () -> {
            Runnable outcome;
            try {
                T result = job.run();
                outcome = () -> done.accept(result);
            } catch (IOException | RuntimeException | LinkageError | OutOfMemoryError failure) {
                outcome = () -> failed.accept(failure);
            }
            host.after(0, outcome);
        });
    }
}
