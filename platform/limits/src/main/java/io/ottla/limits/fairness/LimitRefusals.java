package io.ottla.limits.fairness;

import java.util.Locale;
import java.util.concurrent.atomic.LongAdder;

/** Counts how often this process has refused a user at each limit. Thread-safe. */
public enum LimitRefusals {
    /** A record is beyond the {@code RecordLimit}. */
    RECORD_SIZE,
    /** A key or a value would decode to too much. */
    DECODED_SIZE,
    /** A principal has its share of the threads for HTTP calls, and of their queue. */
    HTTP_CALLS,
    /** A principal has its share of the HTTP port's streams. */
    HTTP_STREAMS,
    /** A principal has its share of the REST proxy's group members or queue members. */
    REST_MEMBERS,
    /** A search has waited in vain for {@code ReadMemory}. */
    READ_MEMORY,
    /** An HTTP call is over a quota of bytes. */
    HTTP_QUOTA,
    /** The heap is too short for a group, a transactional id or a list of them. */
    COORDINATOR_MEMORY,
    /** The heap is too short for an idempotent producer. */
    PRODUCER_MEMORY,
    /** The heap is too short for partitions or settings. */
    METADATA_MEMORY,
    /** The heap is too short for a schema. */
    SCHEMA_MEMORY,
    /** The heap is too short for share partitions. */
    SHARE_MEMORY;

    @SuppressWarnings("ImmutableEnumChecker") // The heap and the threads belong to the process, and so do their counts.
    private final LongAdder count = new LongAdder();

    /** One more. */
    public void add() {
        count.increment();
    }

    /** How many since the process began. */
    public long count() {
        return count.sum();
    }

    /** The label in {@code ottla_limit_refusals_total}. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
