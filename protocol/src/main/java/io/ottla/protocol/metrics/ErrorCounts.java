package io.ottla.protocol.metrics;

import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.protocol.Errors;

/** How often each of Kafka's error codes was sent. Counting neither allocates nor locks. Thread-safe. */
public final class ErrorCounts {
    private static final int LOWEST_CODE = Errors.UNKNOWN_SERVER_ERROR.code();
    private static final int HIGHEST_CODE =
            Arrays.stream(Errors.values()).mapToInt(Errors::code).max().orElseThrow();

    /** Separate from the others because all event loops increment it all the time. */
    private final LongAdder none = new LongAdder();

    private final AtomicLongArray byCode = new AtomicLongArray(HIGHEST_CODE - LOWEST_CODE + 1);

    /** Counts one code, and returns whether it is an error. An undefined code counts as UNKNOWN_SERVER_ERROR, which is how clients read it. */
    public boolean add(short code) {
        if (code == Errors.NONE.code()) {
            none.increment();
        } else {
            byCode.incrementAndGet(code < LOWEST_CODE || code > HIGHEST_CODE ? 0 : code - LOWEST_CODE);
        }
        return code != Errors.NONE.code();
    }

    /** The counts by error name, of the errors that were sent at least once. */
    public Map<String, Long> byName() {
        Map<String, Long> counts = new TreeMap<>();
        for (Errors error : Errors.values()) {
            long count = error == Errors.NONE ? none.sum() : byCode.get(error.code() - LOWEST_CODE);
            if (count > 0) {
                counts.put(error.name(), count);
            }
        }
        return counts;
    }
}
