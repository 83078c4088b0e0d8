package io.ottla.actors.relay.state;

/** Tells a store that stays slow from one that has a slow moment. It follows one kind of request. */
public final class Slowness {
    private static final int FEWEST_REQUESTS = 3;

    private int slowInARow;
    private long firstBegunMs;

    /** A request has ended. Returns whether all have been slow for {@link RelayTimes#usefulMs}, and then begins anew. */
    public boolean lasts(long begunMs, long nowMs, RelayTimes times) {
        slowInARow = nowMs - begunMs > times.slowMs() ? slowInARow + 1 : 0;
        if (slowInARow == 1) {
            firstBegunMs = begunMs;
        }
        boolean lasts = slowInARow >= FEWEST_REQUESTS && nowMs - firstBegunMs >= times.usefulMs();
        slowInARow = lasts ? 0 : slowInARow;
        return lasts;
    }
}
