package io.ottla.server.cli;

import io.ottla.parts.worker.NameCache;
import io.ottla.server.lifecycle.StartFailure;

/** The entry point: runs the command line and exits with its code. */
public final class Main {
    private Main() {}

    /** Runs {@code ottla} with its arguments. */
    public static void main(String[] arguments) {
        // After an Error on this thread, a node's other threads would keep the process alive.
        Thread.currentThread().setUncaughtExceptionHandler((thread, error) -> {
            System.err.println("ottla: " + error);
            Runtime.getRuntime().halt(StartFailure.FAILED);
        });
        NameCache.shorten();
        Preload.startFor(arguments);
        System.exit(OttlaCli.run(arguments));
    }
}
