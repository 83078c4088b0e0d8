package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.DeliveryState;

/** The offsets from {@code first} to {@code last}, both included, which all stand alike. */
public record Run(long first, long last, Standing standing) {
    /** How many offsets it has. */
    public long size() {
        return last - first + 1;
    }

    DeliveryState state() {
        return standing.state();
    }

    /** Its part within these bounds, which must overlap it. */
    public Run within(long from, long to) {
        return new Run(Math.max(first, from), Math.min(last, to), standing);
    }
}
