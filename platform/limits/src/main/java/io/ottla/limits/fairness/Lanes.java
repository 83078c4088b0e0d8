package io.ottla.limits.fairness;

import java.util.function.IntUnaryOperator;

/** Chooses among parallel lanes of work. One lane batches best, so further ones serve only while the earlier ones are behind. */
public final class Lanes {

    private Lanes() {}

    /** The first of {@code count} lanes whose backlog is below {@code full}, or else the one with the least. */
    public static int choose(int count, int full, IntUnaryOperator backlog) {
        int chosen = 0;
        for (int next = 1; next < count && backlog.applyAsInt(chosen) >= full; next++) {
            chosen = backlog.applyAsInt(next) < backlog.applyAsInt(chosen) ? next : chosen;
        }
        return chosen;
    }
}
