package io.ottla.http.rest.stream.feed;

import java.util.Optional;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.Uuid;

/**
 * Which records a stream wants.
 *
 * @param key only the records with this key, if given
 */
public record Selection(String topic, Uuid topicId, IsolationLevel isolation, Optional<byte[]> key, Extent extent) {
    /** How far a stream reads. */
    public enum Extent {
        /** Up to the ends of its cursors. */
        BOUNDED,
        /** Without an end, in the partitions that it began with. */
        PARTITIONS,
        /** Without an end, also in partitions that are added later. */
        TOPIC
    }

    boolean isLive() {
        return extent != Extent.BOUNDED;
    }
}
