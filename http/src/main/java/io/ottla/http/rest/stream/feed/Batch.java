package io.ottla.http.rest.stream.feed;

import io.ottla.http.rest.format.SharedRecord;
import io.ottla.http.rest.stream.position.Gap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a stream gets at a time, in this order.
 *
 * @param passed the partitions in which the stream has got further than its last record, and the offsets to come next
 */
public record Batch(List<SharedRecord> records, Map<Integer, Long> passed, Optional<Gap> gap) {
    boolean isEmpty() {
        return records.isEmpty() && passed.isEmpty() && gap.isEmpty();
    }
}
