package io.ottla.multinode.oracle;

/**
 * What the operators downstream require of a stream or table, so that their results do not depend on timing.
 *
 * @param partitions the partition count of its inputs, unless it is rekeyed
 * @param timing the phases in which it may change
 * @param timely its records are within {@link Phases#WIDE_GRACE} of each other until the last phase, and a stream has no null values
 * @param uncached each update of a table is forwarded at once
 * @param uniform its inputs have that partition count even if it is rekeyed
 */
record Need(int partitions, Timing timing, boolean timely, boolean uncached, boolean uniform) {
    /** A table that is looked up changes only in phases in which the records that look it up rest. */
    enum Timing {
        ANY,
        LOOKING_UP,
        LOOKED_UP
    }

    static Need only(int partitions) {
        return new Need(partitions, Timing.ANY, false, false, false);
    }

    Need with(int count) {
        return new Need(uniform ? partitions : count, timing, timely, uncached, uniform);
    }

    Need uniformly() {
        return new Need(partitions, timing, timely, uncached, true);
    }

    Need inTime() {
        return new Need(partitions, timing, true, uncached, uniform);
    }

    Need withoutCaches() {
        return new Need(partitions, timing, timely, true, uniform);
    }

    boolean mayLookUp() {
        return timing != Timing.LOOKED_UP;
    }

    Need lookingUp() {
        return new Need(partitions, Timing.LOOKING_UP, timely, uncached, uniform);
    }

    Need lookedUp() {
        return new Need(partitions, Timing.LOOKED_UP, true, uncached, uniform);
    }
}
