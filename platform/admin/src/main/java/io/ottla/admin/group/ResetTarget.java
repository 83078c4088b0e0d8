package io.ottla.admin.group;

import java.time.Instant;

/** The target position of {@code group reset}. */
public sealed interface ResetTarget {
    /** The oldest record there is. */
    record Earliest() implements ResetTarget {}

    /** Behind the newest record. */
    record Latest() implements ResetTarget {}

    /** One offset, or the nearest that exists. */
    record ToOffset(long offset) implements ResetTarget {}

    /** The first record at or after an instant, or behind the newest record if all are older. */
    record ToTime(Instant instant) implements ResetTarget {}

    /** So many records forward, or back if negative, from what is committed. */
    record ShiftBy(long records) implements ResetTarget {}
}
