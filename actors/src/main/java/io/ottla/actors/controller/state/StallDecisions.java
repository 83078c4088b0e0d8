package io.ottla.actors.controller.state;

import io.ottla.actors.controller.StallReport;
import io.ottla.actors.controller.state.partition.BrokerStates;
import io.ottla.actors.controller.state.partition.PartitionDraft;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.controller.state.partition.StallBook;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Moves the leaderships of stalled replicas, and takes them out of the ISRs that can spare them (safety rule M11). */
final class StallDecisions {
    private final PartitionRules defaults;

    StallDecisions(PartitionRules defaults) {
        this.defaults = defaults;
    }

    List<MetadataEvent> decide(MetadataImage image, KnownStalls known) {
        BrokerStates brokers = new BrokerStates(image);
        Set<Integer> active =
                image.brokers().keySet().stream().filter(brokers::isActive).collect(Collectors.toSet());
        Map<Integer, StallReport> reports = new HashMap<>();
        known.byProcess()
                .forEach((process, report) ->
                        brokers.idOf(process).filter(active::contains).ifPresent(id -> reports.put(id, report)));
        StallBook book = defaults.stalls();
        book.observe(active, reports, leader -> followersOf(image, leader), known.stallMs(), known.nowMs());
        return active.stream().allMatch(book::isWell)
                ? List.of()
                : new PartitionSweep(image, defaults)
                        .every(
                                partition -> !partition.isr().stream().allMatch(book::isWell),
                                PartitionDraft::withoutStalled);
    }

    private static Set<Integer> followersOf(MetadataImage image, int leader) {
        return image.topics().all().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.leader() == leader)
                .flatMap(partition -> partition.isr().stream())
                .distinct()
                .filter(replica -> replica != leader)
                .filter(replica -> image.node(replica).isPresent())
                .collect(Collectors.toSet());
    }
}
