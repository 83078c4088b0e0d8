package io.ottla.multinode.oracle;

/** What timing cannot change in a stream or table. The records of a stream and the last values of a table are always certain. */
enum Certain {
    /** The order of the records of each key. */
    ORDER,
    TIMESTAMPS,
    HEADERS,
    /** A replay under at least once loses no result. */
    NO_LOSS,

    /** A replay repeats names in a {@link Tally}, and puts none where it was not. */
    ONLY_REPEATS
}
