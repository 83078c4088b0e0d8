package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller.AlterPartitions;
import io.ottla.actors.controller.Controller.IsrProposal;
import io.ottla.actors.controller.Controller.PartitionAltered;
import io.ottla.actors.controller.Controller.PartitionsAltered;
import io.ottla.actors.controller.Controller.ReplicaState;
import io.ottla.actors.controller.state.partition.BrokerStates;
import io.ottla.actors.controller.state.partition.PartitionDraft;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.partition.PartitionSweep;
import io.ottla.actors.controller.state.partition.TopicPlace;
import io.ottla.actors.metadata.MetadataEvent.PartitionChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;

/**
 * Decides the ISR changes that leaders propose. A change is a compare-and-set on the partition epoch (KIP-497). Each proposed replica's
 * broker must be unfenced (KIP-841), and still be the process that the leader talked to (KIP-903).
 *
 * <p>A leader whose disk is full proposes an ISR without itself, and a member of that ISR is elected.
 */
final class IsrDecisions {
    private final PartitionRules defaults;

    IsrDecisions(PartitionRules defaults) {
        this.defaults = defaults;
    }

    /** Decides all proposals of one leader. */
    Decision<PartitionsAltered> alter(MetadataImage image, AlterPartitions wanted) {
        BrokerStates brokers = new BrokerStates(image);
        if (wanted.brokerEpoch() == -1 || !brokers.isCurrent(wanted.brokerId(), wanted.brokerEpoch())) {
            return new Decision<>(List.of(), new PartitionsAltered(Errors.STALE_BROKER_EPOCH, List.of()));
        }
        List<PartitionChange> changes = new ArrayList<>();
        List<PartitionAltered> results = new ArrayList<>(wanted.proposals().size());
        Set<TopicPlace> seen = new HashSet<>();
        for (IsrProposal proposal : wanted.proposals()) {
            // A second proposal for a partition would be compared with a state that the first has changed.
            Errors error = seen.add(new TopicPlace(proposal.topicId(), proposal.partition()))
                    ? decide(image, brokers, wanted.brokerId(), proposal, changes)
                    : Errors.INVALID_REQUEST;
            results.add(new PartitionAltered(proposal.topicId(), proposal.partition(), error));
        }
        return new Decision<>(PartitionSweep.event(changes), new PartitionsAltered(Errors.NONE, results));
    }

    private Errors decide(
            MetadataImage image,
            BrokerStates brokers,
            int leader,
            IsrProposal proposal,
            List<PartitionChange> changes) {
        Optional<TopicImage> topic = image.topics().topic(proposal.topicId());
        if (topic.isEmpty()) {
            return Errors.UNKNOWN_TOPIC_ID;
        }
        Optional<PartitionImage> found = topic.get().partition(proposal.partition());
        if (found.isEmpty()) {
            return Errors.UNKNOWN_TOPIC_OR_PARTITION;
        }
        PartitionImage partition = found.get();
        Errors refusal = refusal(partition, brokers, leader, proposal);
        if (refusal != Errors.NONE) {
            return refusal;
        }
        PartitionRules rules = defaults.of(image, topic.get().name());
        List<Integer> isr = withoutStalled(partition, proposal, rules);
        if (isr.size() < proposal.isr().size() && Set.copyOf(isr).equals(Set.copyOf(partition.isr()))) {
            return Errors.INELIGIBLE_REPLICA;
        }
        Optional<PartitionChange> change = new PartitionDraft(proposal.topicId(), partition, rules, brokers)
                .inSync(isr)
                .change();
        change.ifPresent(changes::add);
        // A hand-over or the end of a reassignment may take the leadership from the proposing broker.
        return change.map(PartitionChange::newLeaderEpoch).orElse(false) ? Errors.NEW_LEADER_ELECTED : Errors.NONE;
    }

    /**
     * The proposed ISR without the stalled replicas that would join it (safety rule M11). A stalled replica may still fetch, but would be
     * removed again at once. So it joins only if the other replicas are fewer than min.insync.replicas. The rest of the proposal stands:
     * the leader of an idle partition proposes the stalled replica again and again, and that must not keep other replicas out.
     */
    private static List<Integer> withoutStalled(PartitionImage partition, IsrProposal proposal, PartitionRules rules) {
        TopicPlace place = new TopicPlace(proposal.topicId(), proposal.partition());
        List<Integer> proposed =
                proposal.isr().stream().map(ReplicaState::brokerId).toList();
        List<Integer> well = proposed.stream()
                .filter(id -> !rules.stalls().isStalled(id, place))
                .toList();
        return well.size() < partition.minInSync(rules.minInSync())
                ? proposed
                : proposed.stream()
                        .filter(id -> well.contains(id) || partition.isr().contains(id))
                        .toList();
    }

    private static Errors refusal(PartitionImage partition, BrokerStates brokers, int leader, IsrProposal proposal) {
        if (proposal.leaderEpoch() > partition.leaderEpoch()
                || proposal.partitionEpoch() > partition.partitionEpoch()) {
            // The leader has seen newer metadata than this controller has.
            return Errors.NOT_CONTROLLER;
        } else if (proposal.leaderEpoch() < partition.leaderEpoch()) {
            return Errors.FENCED_LEADER_EPOCH;
        } else if (partition.leader() != leader) {
            return Errors.INVALID_REQUEST;
        } else if (proposal.partitionEpoch() < partition.partitionEpoch()) {
            return Errors.INVALID_UPDATE_VERSION;
        }
        return refusal(partition, brokers, leader, proposal.isr());
    }

    private static Errors refusal(PartitionImage partition, BrokerStates brokers, int leader, List<ReplicaState> isr) {
        List<Integer> ids = isr.stream().map(ReplicaState::brokerId).toList();
        boolean handsOver = !ids.isEmpty() && partition.isr().containsAll(ids);
        boolean possible = (ids.contains(leader) || handsOver)
                && partition.replicas().containsAll(ids)
                && new HashSet<>(ids).size() == ids.size();
        if (!possible) {
            return Errors.INVALID_REQUEST;
        }
        boolean eligible = isr.stream()
                .allMatch(one -> brokers.isCurrent(one.brokerId(), one.brokerEpoch())
                        && (one.brokerId() == leader ? brokers.isUnfenced(leader) : brokers.isActive(one.brokerId())));
        return eligible ? Errors.NONE : Errors.INELIGIBLE_REPLICA;
    }
}
