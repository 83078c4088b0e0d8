package io.ottla.coordinators.share.state;

/** The stored state of the offsets from {@code first} to {@code last}, both included. */
public record StateBatch(long first, long last, DeliveryState state, int deliveryCount, Note note) {
    /** A batch without a note. */
    public StateBatch(long first, long last, DeliveryState state, int deliveryCount) {
        this(first, last, state, deliveryCount, Note.NONE);
    }

    /** Whether a leader may write it. */
    public boolean isStorable() {
        return first >= 0
                && first <= last
                && last < Long.MAX_VALUE
                && (state == DeliveryState.ACQUIRED) == (note.lease() > 0)
                && deliveryCount >= 0;
    }

    StateBatch between(long from, long to) {
        return new StateBatch(from, to, state, deliveryCount);
    }
}
