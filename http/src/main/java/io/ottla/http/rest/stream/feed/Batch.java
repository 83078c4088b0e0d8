package io.ottla.http.rest.stream.feed;

import io.ottla.http.rest.format.SharedRecord;
import io.ottla.http.rest.stream.position.Gap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a stream gets at a time, in this order. An empty batch is a sign of life.
 *
 * @param epochs the partitions that are known to have the stream's records in a later leader epoch
 * @param passed the partitions in which the stream has got further than its last record, and the offsets to come next
 * @param isAtEnd whether the stream then has all that was fetched from the ends of its partitions
 */
public record Batch(
        Map<Integer, Integer> epochs,
        List<SharedRecord> records,
        Map<Integer, Long> passed,
        boolean isAtEnd,
        Optional<Gap> gap) {
    boolean isEmpty() {
        return epochs.isEmpty() && records.isEmpty() && passed.isEmpty() && gap.isEmpty();
    }
}
