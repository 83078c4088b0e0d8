package io.ottla.benchmarks;

/** Keeps a benchmark from waiting for a thread that has died. */
public final class Failures {
    private Failures() {}

    /** Ends the process with status 1 when any thread throws. */
    public static void exitOnAny() {
        Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> {
            failure.printStackTrace();
            System.exit(1);
        });
    }
}
