package io.ottla.protocol.outbound;

import io.ottla.coordinators.transaction.MarkerAttempt;
import io.ottla.limits.conventions.OwnField;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData.WritableTxnMarkerTopic;

/** The {@link OwnField} of a topic in WriteTxnMarkers: one {@link MarkerAttempt} for each of its partitions, in their order. */
public final class MarkerTags {
    private static final int BYTES = 2 * Long.BYTES + Integer.BYTES;

    private MarkerTags() {}

    /** Gives the topic the field, and returns it. */
    public static WritableTxnMarkerTopic put(WritableTxnMarkerTopic topic, List<MarkerAttempt> attempts) {
        ByteBuffer bytes = ByteBuffer.allocate(attempts.size() * BYTES);
        attempts.forEach(attempt ->
                bytes.putLong(attempt.sender()).putLong(attempt.failures()).putInt(attempt.leaderEpoch()));
        return OwnField.put(topic, bytes.array());
    }

    /** That of the partition at this place in the topic's list. Operators send none. */
    public static Optional<MarkerAttempt> of(WritableTxnMarkerTopic topic, int place) {
        return OwnField.of(topic, (place + 1) * BYTES)
                .map(bytes -> bytes.position(place * BYTES))
                .map(bytes -> new MarkerAttempt(bytes.getLong(), bytes.getLong(), bytes.getInt()));
    }
}
