package io.ottla.limits;

import java.util.HashMap;
import java.util.Map;

/**
 * Divides something that is limited among principals (safety rule X3). Below the limit, anybody takes what is free. Above it lies a
 * reserve, and a principal may hold only as much as it leaves of that reserve. So one that has used the limit up gets
 * no more, and the others still get some. Not thread-safe.
 */
public final class Shares {
    private final long limit;
    private final long reserve;
    private final Map<String, Long> held = new HashMap<>();

    /** What all hold. One principal counts with at most the limit, so that its excess does not use the reserve up. */
    private long total;

    /** With a reserve of half the limit. */
    public Shares(long limit) {
        this(limit, (limit + 1) / 2);
    }

    /** Nobody holds anything yet. */
    public Shares(long limit, long reserve) {
        this.limit = limit;
        this.reserve = reserve;
    }

    /** Whether the principal may take this much more. While anything is free it may, even if the amount is larger. */
    public boolean hasRoom(String principal, long amount) {
        return total < limit || held.getOrDefault(principal, 0L) + amount <= limit + reserve - total;
    }

    /** The principal holds this much more; less if it is negative. */
    public void add(String principal, long amount) {
        long before = held.getOrDefault(principal, 0L);
        long after = before + amount;
        total += Math.min(after, limit) - Math.min(before, limit);
        if (after == 0) {
            held.remove(principal);
        } else {
            held.put(principal, after);
        }
    }

    /** Takes one, if the principal may. */
    public boolean tryTake(String principal) {
        boolean room = hasRoom(principal, 1);
        if (room) {
            add(principal, 1);
        }
        return room;
    }
}
