package io.ottla.multinode.oracle;

/** An output topic, and the stream or table that is written to it. */
record Output(String topic, int partitions, Kind kind, Flow<?> flow) {
    enum Kind {
        /** Every record counts. */
        STREAM,
        /** The last value of each key counts. */
        TABLE,
        /** A table whose values are decimal numbers. */
        COUNTS,
        DEAD_LETTERS
    }
}
