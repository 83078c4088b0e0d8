package io.ottla.limits.fairness;

import java.util.HashMap;
import java.util.Map;

/** Counts what each principal holds of something that is limited, such as threads or members, and divides it by {@link Fairness}. Not thread-safe. */
public final class Shares {
    private final Map<String, Long> held = new HashMap<>();
    private Fairness rule;

    /** What all hold. One principal counts with at most the limit, so that its excess does not use the reserve up. */
    private long total;

    /** With a reserve of half the limit. */
    public Shares(long limit) {
        this(limit, (limit + 1) / 2);
    }

    /** Nobody holds anything yet. */
    public Shares(long limit, long reserve) {
        this.rule = new Fairness(limit, reserve, 1);
    }

    /** Changes the limit. The reserve becomes half of it. */
    public void setLimit(long limit) {
        if (limit != rule.limit()) {
            rule = new Fairness(limit, (limit + 1) / 2, 1);
            total = held.values().stream()
                    .mapToLong(own -> Math.min(own, limit))
                    .sum();
        }
    }

    /** Whether the principal may take this much more. While anything is free it may, even if the amount is larger. */
    public boolean hasRoom(String principal, long amount) {
        return total < rule.limit() || rule.admits(total, held.getOrDefault(principal, 0L), amount);
    }

    /** The principal holds this much more; less if it is negative. */
    public void add(String principal, long amount) {
        long before = held.getOrDefault(principal, 0L);
        long after = before + amount;
        total += Math.min(after, rule.limit()) - Math.min(before, rule.limit());
        if (after == 0) {
            held.remove(principal);
        } else {
            held.put(principal, after);
        }
    }

    /** What all hold; a moment old on another thread. */
    public long total() {
        return total;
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
