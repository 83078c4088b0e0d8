package io.ottla.serdes.registry;

/**
 * How often a request is repeated when no address of the registry works.
 *
 * @param firstWaitMs doubles from one repeat to the next, up to {@code longestWaitMs}
 */
public record Retries(int most, long firstWaitMs, long longestWaitMs) {
    /** Each address is asked once. */
    public static final Retries NONE = new Retries(0, 0, 0);

    /** The wait before a repeat, counted from 0. {@code chance} lies between 0 and 1, and keeps clients apart. */
    long waitMs(int repeat, double chance) {
        return (long) (chance * Math.min((double) longestWaitMs, firstWaitMs * Math.pow(2, repeat)));
    }
}
