package io.ottla.streams.task;

/** Which part of a windowed key chooses the partition at repartition topics and at sinks of the Processor API. */
public enum Placement {
    /** The key with its window, as in Kafka Streams. */
    WHOLE,
    /** The key without its window, for state that is placed so. */
    INNER
}
