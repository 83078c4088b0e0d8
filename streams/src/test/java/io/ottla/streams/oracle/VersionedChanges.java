package io.ottla.streams.oracle;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.header.Headers;
import org.jspecify.annotations.Nullable;

/**
 * Finds the records that only one library writes to the changelog of a versioned store. Kafka's logs the writes that the store has
 * refused. Ottla logs the newest version of a key again behind a late one.
 */
final class VersionedChanges {
    private final Map<String, Long> streamTimes = new HashMap<>();
    private final Map<String, Long> histories;
    private final boolean kafka = Published.hasLoaded(VersionedChanges.class);

    VersionedChanges(Map<String, Long> histories) {
        this.histories = histories;
    }

    /** Call it once for each record of a topic, in their order. */
    boolean isInBoth(String topic, @Nullable Long timestamp, Headers headers) {
        Long history = histories.get(topic);
        if (history == null) {
            return true;
        }
        return kafka
                ? timestamp >= streamTimes.merge(topic, timestamp, Math::max) - history
                : headers.lastHeader("ottla.again") == null;
    }
}
