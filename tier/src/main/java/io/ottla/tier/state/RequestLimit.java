package io.ottla.tier.state;

/** How many requests a node has at the store at once. Overload halves the limit, and successes raise it slowly. */
public final class RequestLimit {
    /** No limit is higher. */
    public static final int MOST = 128;

    private final int first;
    private int limit;
    private int running;
    private int successes;

    /** Whether the limit has been reached since it was last raised. */
    private boolean reached;

    /** How a request has ended. */
    public enum Outcome {
        /** The store or the link can take more. */
        QUICK,
        /** It has failed, or has taken so long that more requests would only slow each other. */
        SLOW,
        /** There are too many requests. */
        OVERLOAD
    }

    /** A limit that begins at this number. It rises above that only while it is used up and requests are quick. */
    public RequestLimit(int first) {
        this.first = first;
        this.limit = first;
    }

    /** Whether another request may begin. */
    public boolean hasRoom() {
        return running < limit;
    }

    /** A request begins. */
    public void began() {
        running++;
        reached |= running >= limit;
    }

    /** A request has ended. */
    public void ended(Outcome outcome) {
        if (outcome == Outcome.OVERLOAD) {
            limit = Math.max(1, Math.min(limit, running) / 2);
            successes = 0;
        } else if ((limit < first || (reached && outcome == Outcome.QUICK)) && ++successes >= limit) {
            limit = Math.min(MOST, limit + 1);
            successes = 0;
            reached = false;
        }
        running--;
    }
}
