package io.ottla.streams.runtime;

import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.utils.Time;

/** Looks up the user's topics. A topic that was just created can be unknown to the broker that answers. */
public final class TopicLookup {
    private static final long METADATA_LAG_MS = 2000;
    private static final long BACKOFF_MS = 200;

    private TopicLookup() {}

    /** The first result that has the topics, or the last one after about 2 s. Blocks. */
    public static <T> T untilFound(Time time, Supplier<T> lookup, Predicate<T> hasTopics) {
        return untilFound(time, METADATA_LAG_MS, lookup, hasTopics);
    }

    /** The first result that has the topics, or the last one after about {@code limitMs}. Blocks. */
    public static <T> T untilFound(Time time, long limitMs, Supplier<T> lookup, Predicate<T> hasTopics) {
        T result = lookup.get();
        for (long waitedMs = 0; waitedMs < limitMs && !hasTopics.test(result); waitedMs += BACKOFF_MS) {
            time.sleep(BACKOFF_MS);
            result = lookup.get();
        }
        return result;
    }
}
