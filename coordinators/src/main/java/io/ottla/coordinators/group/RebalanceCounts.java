package io.ottla.coordinators.group;

import io.ottla.coordinators.group.state.GroupListing;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The rebalances of the groups that this node has coordinated since it started. Thread-safe. */
final class RebalanceCounts {
    private final Map<String, Long> byKind = new ConcurrentHashMap<>(Map.of(
            GroupListing.CLASSIC, 0L, GroupListing.CONSUMER, 0L, GroupListing.SHARE, 0L, GroupListing.STREAMS, 0L));

    void add(String kind) {
        byKind.merge(kind, 1L, Long::sum);
    }

    Map<String, Long> byKind() {
        return Map.copyOf(byKind);
    }
}
