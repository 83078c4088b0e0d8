package io.ottla.tier.state;

/** How many requests a node has at the store at once. Throttling halves the limit, and successes raise it slowly. */
public final class RequestLimit {
    private static final int MOST = 128;

    private int limit = MOST;
    private int running;
    private int successes;

    /** Whether another request may begin. */
    public boolean hasRoom() {
        return running < limit;
    }

    /** A request begins. */
    public void began() {
        running++;
    }

    /** A request has ended. */
    public void ended(boolean throttled) {
        if (throttled) {
            limit = Math.max(1, Math.min(limit, running) / 2);
            successes = 0;
        } else if (++successes >= limit) {
            limit = Math.min(MOST, limit + 1);
            successes = 0;
        }
        running--;
    }
}
