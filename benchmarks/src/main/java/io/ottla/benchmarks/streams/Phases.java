package io.ottla.benchmarks.streams;

import java.util.Locale;
import java.util.Timer;
import java.util.TimerTask;

/** Prints the duration of each phase to standard error, and ends the run when a phase exceeds the limit. */
record Phases(String id, long limitSeconds) {
    interface Step {
        void run() throws Exception;
    }

    void run(String name, Step step) throws Exception {
        long startNs = System.nanoTime();
        Timer timer = new Timer(true);
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        System.err.println(id + ": " + name + " timed out after " + limitSeconds + " s");
                        // The applications end when their standard input closes.
                        Runtime.getRuntime().halt(1);
                    }
                },
                limitSeconds * 1000);
        try {
            step.run();
        } finally {
            timer.cancel();
        }
        System.err.printf(Locale.ROOT, "%s: %s took %.1f s%n", id, name, (System.nanoTime() - startNs) / 1e9);
    }
}
