package io.ottla.benchmarks.rig;

import java.time.Duration;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.Callable;

/** Bounds the waits of a benchmark. */
public final class TimeLimit {
    private static final Duration USUAL = Duration.ofMinutes(3);

    private TimeLimit() {}

    /** A part of a benchmark. */
    public interface Step {
        void run() throws Exception;
    }

    /** Runs a step, and ends the runner if the step exceeds the limit. */
    public static void run(String name, Duration limit, Step step) throws Exception {
        Timer timer = new Timer(true);
        timer.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        Failures.exit(new Refusal(name + " took more than " + limit.toSeconds() + " s"));
                    }
                },
                limit.toMillis());
        try {
            step.run();
        } finally {
            timer.cancel();
        }
    }

    /** Checks a condition every 10 ms until it holds, for three minutes at most. */
    public static void await(String what, Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + USUAL.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() > deadline) {
                throw new Refusal("waited " + USUAL.toSeconds() + " s in vain for " + what);
            }
            Thread.sleep(10);
        }
    }

    /** The milliseconds since a reading of {@link System#nanoTime}. */
    public static double msSince(long startNanos) {
        return (System.nanoTime() - startNanos) / 1e6;
    }
}
