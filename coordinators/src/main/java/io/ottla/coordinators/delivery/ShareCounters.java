package io.ottla.coordinators.delivery;

import io.ottla.coordinators.delivery.state.AcknowledgementType;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;

/** Counts what is done for share groups: on the whole node, or for one topic, group or share partition. Thread-safe. */
public final class ShareCounters {
    /** What is counted. */
    public enum Event {
        FETCH,
        FAILED_FETCH,
        ACKNOWLEDGE,
        FAILED_ACKNOWLEDGE,
        /** A session has ended. */
        SESSION_EVICTION,
        /** A record was delivered; once for each delivery. */
        DELIVERED_RECORD,
        /** A fetch has acquired records in a share partition. */
        ACQUISITION,
        /** A record's lock has expired. */
        LOCK_TIMEOUT,
        /** A share partition has loaded its state. */
        LOAD,
        /** The milliseconds that loads took. */
        LOAD_TIME_MS,
        DEAD_LETTER,
        DEAD_LETTER_WRITE,
        FAILED_DEAD_LETTER_WRITE
    }

    private final Map<Enum<?>, LongAdder> counts = new ConcurrentHashMap<>();

    /** Counts events. */
    public void add(Event event, long count) {
        of(event).add(count);
    }

    void add(AcknowledgementType verdict, long records) {
        of(verdict).add(records);
    }

    /** How many of these events there were. */
    public long count(Event event) {
        return of(event).sum();
    }

    /** How many records got this verdict. */
    public long count(AcknowledgementType verdict) {
        return of(verdict).sum();
    }

    private LongAdder of(Enum<?> what) {
        return counts.computeIfAbsent(what, _ -> new LongAdder());
    }
}
