package io.ottla.actors.controller.state;

import io.ottla.actors.controller.DamagedLog;
import io.ottla.actors.controller.state.partition.BrokerStates;
import io.ottla.actors.controller.state.partition.PartitionDraft;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.controller.state.partition.TopicPlace;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEvent.PartitionChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides about replicas whose log has a hole (safety rule R11). While no intact replica is in the ISR, nothing changes, because each
 * damaged replica may have the last copy of some records. Otherwise an intact replica leads. The damaged replicas that cannot fill their
 * holes are then copied again, one at a time.
 */
final class DamageDecisions {
    private final PartitionRules defaults;

    DamageDecisions(PartitionRules defaults) {
        this.defaults = defaults;
    }

    List<MetadataEvent> decide(MetadataImage image, KnownDamage damage) {
        BrokerStates brokers = new BrokerStates(image);
        List<PartitionChange> changes = new ArrayList<>();
        Set<TopicPlace> changed = new HashSet<>();
        Map<Integer, Set<TopicPlace>> byBroker = new HashMap<>();
        for (BrokerImage broker : image.brokers().values()) {
            for (DamagedLog log : damage.byProcess().getOrDefault(broker.incarnation(), List.of())) {
                TopicPlace place = new TopicPlace(log.topicId(), log.partition());
                byBroker.computeIfAbsent(broker.id(), _ -> new HashSet<>()).add(place);
                image.topics()
                        .topic(log.topicId())
                        .flatMap(topic -> decide(brokers, damage, topic, log, broker.id()))
                        .filter(change -> changed.add(place))
                        .ifPresent(changes::add);
            }
        }
        defaults.stalls().observeDamage(byBroker);
        return PartitionSweep.event(changes);
    }

    private Optional<PartitionChange> decide(
            BrokerStates brokers, KnownDamage damage, TopicImage topic, DamagedLog log, int damaged) {
        PartitionImage partition = topic.partition(log.partition()).orElse(null);
        if (partition == null || !partition.replicas().contains(damaged) || !brokers.isActive(damaged)) {
            return Optional.empty();
        }
        List<Integer> intact = partition.isr().stream()
                .filter(brokers::isActive)
                .filter(id ->
                        damage.isIntact(brokers.image().node(id).orElseThrow().incarnation(), log))
                .toList();
        if (intact.isEmpty()) {
            return Optional.empty();
        }
        PartitionRules rules = defaults.of(brokers.image(), topic.name());
        PartitionDraft draft = new PartitionDraft(topic.id(), partition, rules, brokers).ledByOneOf(intact);
        return (log.needsCopy() && mayRepair(brokers, partition, rules, damaged) ? draft.mustCopyAgain(damaged) : draft)
                .change();
    }

    /**
     * Whether the damaged replica may be copied again now. A repair that would take the ISR below
     * min.insync.replicas waits for the replicas that are catching up.
     */
    private static boolean mayRepair(
            BrokerStates brokers, PartitionImage partition, PartitionRules rules, int damaged) {
        if (partition.isToBeCopied(damaged)) {
            return false;
        }
        return !partition.isr().contains(damaged)
                || partition.isr().size() > partition.minInSync(rules.minInSync())
                || partition.replicas().stream().filter(brokers::isActive).allMatch(partition.isr()::contains);
    }
}
