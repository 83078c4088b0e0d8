package io.ottla.benchmarks.rig;

import java.io.IOException;

/** Keeps a run from waiting for a thread or a process that has died. */
public final class Failures {
    private Failures() {}

    /** Ends the runner with status 1 when any thread throws. */
    public static void exitOnAny() {

        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> exit(failure));
    }

    static void exit(Throwable failure) {
        System.exit(explain(failure));
    }

    /** Prints the failure, and returns the exit status. */
    public static int explain(Throwable failure) {
        if (failure instanceof Refusal || failure.getClass() == IOException.class) {
            System.err.println("benchmarks/run: " + failure.getMessage());
        } else {
            failure.printStackTrace();
        }
        return 1;
    }
}
