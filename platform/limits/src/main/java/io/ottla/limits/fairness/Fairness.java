package io.ottla.limits.fairness;

/**
 * The one rule by which users divide something that is limited (safety rule X3). Up to the limit, anybody takes what is free. Above it
 * lies a reserve, in which a user may hold only a part of what is still free. So whoever has used the limit up gets no more, and the
 * others still get some.
 *
 * @param freeForEach in the reserve, a user may hold one unit for this many that are free
 */
public record Fairness(long limit, long reserve, int freeForEach) {
    /** Whether a user who holds {@code own} of the {@code total} may take more. */
    public boolean admits(long total, long own, long more) {
        return total + more <= limit || own + more <= (limit + reserve - total) / freeForEach;
    }
}
