package io.ottla.actors.controller.state.upkeep;

import io.ottla.actors.controller.state.partition.PartitionDraft;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.metadata.tier.TiersImage;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Takes the leaderships of tiered partitions from brokers that cannot use the store, if a replica in sync can (safety rule T16). */
final class StoreHandOver {
    /**
     * How long the set of brokers without the store must be unchanged before leaderships move. If the store fails or returns for all
     * brokers, each of them reports that within this time.
     */
    private static final long SETTLE_MS = 60_000;

    private Set<Integer> lacking = Set.of();
    private long sinceMs;

    List<MetadataEvent> round(MetadataImage image, PartitionRules defaults, long nowMs) {
        TiersImage tiers = image.tiers();
        Set<Integer> now = image.brokers().keySet().stream()
                .filter(id -> !tiers.serves(id))
                .collect(Collectors.toSet());
        if (!now.equals(lacking)) {
            lacking = now;
            sinceMs = nowMs;
        }
        if (now.isEmpty() || now.size() == image.brokers().size() || nowMs - sinceMs < SETTLE_MS) {
            return List.of();
        }
        List<TopicImage> tiered = tiers.topics().keySet().stream()
                .filter(id -> tiers.topic(id).enabled())
                .flatMap(id -> image.topics().topic(id).stream())
                .toList();
        return new PartitionSweep(image, defaults)
                .of(tiered, partition -> now.contains(partition.leader()), PartitionDraft::ledWithStore);
    }
}
