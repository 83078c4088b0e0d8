package io.ottla.web.metrics;

import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a node with a rack adds to the bill of a cloud.
 *
 * @param crossedBytes sent to other racks, by cause
 * @param unknownBytes exchanged with clients that name no rack, by cause
 * @param storeRequests those of replication through the store, by operation
 * @param fallbacks how often that has given way to direct fetches
 * @param fallsBack whether it does so now
 */
public record RackStats(
        Map<String, Long> crossedBytes,
        Map<String, Long> unknownBytes,
        Map<String, Long> storeRequests,
        long fallbacks,
        boolean fallsBack) {
    private static final String STORE = "ottla_store_replication_";

    void gather(Families families) {
        families.counter(
                        "ottla_cross_rack_bytes",
                        "Bytes sent to other racks",
                        labelled("cause", crossedBytes),
                        Long::doubleValue)
                .counter(
                        "ottla_unknown_rack_bytes",
                        "Bytes of clients that name no rack",
                        labelled("cause", unknownBytes),
                        Long::doubleValue)
                .counter(
                        STORE + "requests",
                        "Requests to the store for replication",
                        labelled("operation", storeRequests),
                        Long::doubleValue)
                .counter(STORE + "fallbacks", "How often replication has begun to bypass the store", fallbacks)
                .gauge(STORE + "bypassed", "1 while replication bypasses the store", fallsBack ? 1 : 0);
    }

    private static Map<Labels, Long> labelled(String label, Map<String, Long> values) {
        return values.entrySet().stream()
                .collect(Collectors.toMap(one -> Labels.of(label, one.getKey()), Map.Entry::getValue));
    }
}
