package io.ottla.actors.controller.state.upkeep;

import io.ottla.actors.controller.state.placement.KnownDisks;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds a decommission that has too few brokers to move to. */
final class BlockedDecommission {
    private BlockedDecommission() {}

    /** Why a decommission cannot finish without these absent brokers, or the cordoned ones; empty if it can. */
    static Optional<String> why(MetadataImage image, Set<Integer> absent, KnownDisks disks) {
        Set<Integer> drained = DrainedBrokers.of(image);
        List<Integer> awaited = image.brokers().keySet().stream()
                .filter(id -> !drained.isEmpty() && !drained.contains(id))
                .filter(id -> absent.contains(id) || disks.isCordoned(image, id))
                .sorted()
                .toList();
        if (awaited.isEmpty()) {
            return Optional.empty();
        }
        List<Integer> available = image.brokers().keySet().stream()
                .filter(id -> !drained.contains(id) && !awaited.contains(id))
                .toList();
        boolean blocked = image.topics().all().stream()
                .anyMatch(topic -> topic.partitions().stream()
                        .anyMatch(partition -> partition.replicas().stream().anyMatch(drained::contains)
                                && topic.wantedReplicas(partition)
                                        > available.size() + kept(partition, awaited, absent)));
        if (!blocked) {
            return Optional.empty();
        }
        return Optional.of(
                absent.containsAll(awaited)
                        ? "too few brokers are running to finish the decommission: start brokers " + awaited
                                + ", add a broker, or remove them too with 'ottla cluster decommission ID'"
                        : "too few brokers take replicas to finish the decommission: the brokers " + awaited
                                + " are down or have all their log directories cordoned");
    }

    /** A cordoned broker keeps the replicas that it has. */
    private static long kept(PartitionImage partition, List<Integer> awaited, Set<Integer> absent) {
        return partition.replicas().stream()
                .filter(id -> awaited.contains(id) && !absent.contains(id))
                .count();
    }
}
