package io.ottla.benchmarks.broker;

/** Finds the highest rate that a broker holds, to within a tenth. */
final class RateSearch {
    private static final long LOWEST = 100;
    private static final long HIGHEST = 1_000_000;
    private static final double PRECISION = 1.1;

    private long held;
    private long missed = Long.MAX_VALUE;
    private long next;

    RateSearch(long first) {
        next = first;
    }

    /** The rate to try. */
    long next() {
        return next;
    }

    void tried(boolean wasHeld) {
        if (wasHeld) {
            held = next;
        } else {
            missed = next;
        }
        if (missed == Long.MAX_VALUE) {
            next = 2 * held;
        } else {
            next = held == 0 ? missed / 2 : Math.round(Math.sqrt((double) held * missed));
        }
    }

    boolean isDone() {
        return next < LOWEST || next > HIGHEST || missed <= held * PRECISION;
    }

    /** 0 if no rate was held. */
    long highest() {
        return held;
    }
}
