package io.ottla.coordinators.share.state;

/** The stored state of the offsets from {@code first} to {@code last}, both included. */
public record StateBatch(long first, long last, DeliveryState state, int deliveryCount) {
    /** Whether a leader may write it. */
    public boolean isStorable() {
        return first >= 0
                && first <= last
                && last < Long.MAX_VALUE
                && state != DeliveryState.ACQUIRED
                && deliveryCount >= 0;
    }

    StateBatch between(long from, long to) {
        return new StateBatch(from, to, state, deliveryCount);
    }
}
