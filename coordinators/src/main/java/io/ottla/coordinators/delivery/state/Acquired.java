package io.ottla.coordinators.delivery.state;

/** Offsets that a member has acquired, both included, and which delivery of them it is. */
public record Acquired(long first, long last, int deliveryCount) {
    /** How many offsets these are. */
    public int size() {
        return (int) (last - first + 1);
    }
}
