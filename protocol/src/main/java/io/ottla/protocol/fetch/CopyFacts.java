package io.ottla.protocol.fetch;

import io.ottla.limits.conventions.OwnField;
import io.ottla.storage.Arrivals;
import io.ottla.storage.LogView;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;

/**
 * What a follower or a link must know beside the batches that it copies. It travels in the {@link OwnField} of a fetched partition: eight
 * bytes for the offset, and then the arrivals, which version 0.4.0 skips.
 *
 * @param replacedBelow the records that superseded those compacted out of the batches lie below this offset
 * @param arrivals when the late records from the fetched offset on arrived
 */
public record CopyFacts(long replacedBelow, Arrivals arrivals) {
    /** Makes a link's fetch ask for them. Other consumers get none. */
    public static void askFor(FetchRequestData request) {
        OwnField.put(request, (byte) 1);
    }

    /** Whether this is such a fetch. */
    public static boolean areAskedFor(FetchRequestData request) {
        return OwnField.of(request, 1).isPresent();
    }

    /** Those of a partition in a response. */
    public static CopyFacts of(FetchResponseData.PartitionData data) {
        return OwnField.of(data, Long.BYTES)
                .map(field -> new CopyFacts(field.getLong(), Arrivals.parse(field)))
                .orElseGet(() -> new CopyFacts(data.highWatermark(), Arrivals.NONE));
    }

    /** Adds them to what was read from this offset, unless there is nothing to tell. The response's version must have tagged fields. */
    static void tell(PartitionRead read, LogView log, long offset, boolean isCompacted) {
        Arrivals arrivals = read.bringsRecords() ? log.arrivals().from(offset) : Arrivals.NONE;
        if (isCompacted || !arrivals.isEmpty()) {
            byte[] marks = arrivals.bytes();
            OwnField.put(
                    read.data(),
                    ByteBuffer.allocate(Long.BYTES + marks.length)
                            .putLong(Math.min(isCompacted ? log.replacedBelow() : Long.MAX_VALUE, log.highWatermark()))
                            .put(marks)
                            .array());
        }
    }
}
