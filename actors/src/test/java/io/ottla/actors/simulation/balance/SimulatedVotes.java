package io.ottla.actors.simulation.balance;

import static io.ottla.actors.simulation.balance.BalanceRule.Q9_KEEP_A_LIVE_MAJORITY;
import static io.ottla.actors.simulation.balance.BalanceRule.Q9_SPREAD_OVER_RACKS;

import io.ottla.actors.controller.state.balance.KnownVotes;
import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.journal.state.VoterCandidate;
import io.ottla.actors.journal.state.VoterPlan;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.remote.NodeAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/** The voters of a {@link BalancedCluster}, changed by the real plan one step a second. The journal has a simulation of its own. */
final class SimulatedVotes {
    private final BalancedCluster cluster;
    private final Map<Integer, Long> upAtMs = new HashMap<>();
    private final int most;
    private List<VoterAt> voters = List.of();

    SimulatedVotes(BalancedCluster cluster, int most) {
        this.cluster = cluster;
        this.most = most;
    }

    KnownVotes known() {
        return new KnownVotes(voters.stream().map(VoterAt::nodeId).toList(), List.of(), most);
    }

    void step(long replaceAfterMs) {
        cluster.upBrokers().forEach(id -> upAtMs.put(id, cluster.nowMs));
        if (voters.isEmpty()) {
            voters = cluster.upBrokers().stream()
                    .limit(1)
                    .map(SimulatedVotes::voter)
                    .toList();
        } else if (hasLiveMajority()) {
            List<VoterPlan.Standing> brokers =
                    cluster.brokers.values().stream().map(this::standing).toList();
            int here = cluster.upBrokers().iterator().next();
            new VoterPlan(most, replaceAfterMs, voter(here).directoryId())
                    .next(voters, brokers, DrainedBrokers.of(cluster.image), Set.of())
                    .ifPresent(this::take);
        }
    }

    private VoterPlan.Standing standing(DiskBroker broker) {
        Set<BalanceRule> broken = cluster.sabotage.broken();
        return new VoterPlan.Standing(
                new VoterCandidate(
                        broker.id,
                        voter(broker.id).directoryId(),
                        NodeAddress.UNKNOWN,
                        broker.rack.filter(rack -> !broken.contains(Q9_SPREAD_OVER_RACKS)),
                        broker.up || broken.contains(Q9_KEEP_A_LIVE_MAJORITY)),
                cluster.nowMs - upAtMs.getOrDefault(broker.id, cluster.nowMs));
    }

    private void take(VoterPlan.Step step) {
        List<VoterAt> before = voters;
        if (step instanceof VoterPlan.Learn learn) {
            voters = new ArrayList<>(before);
            voters.add(learn.learner());
        } else {
            voters = ((VoterPlan.Change) step).voters();
        }
        Q9_KEEP_A_LIVE_MAJORITY.require(hasLiveMajority(), () -> before + " became " + voters);
    }

    private boolean hasLiveMajority() {
        return voters.stream()
                        .filter(voter -> cluster.brokers.get(voter.nodeId()).up)
                        .count()
                > voters.size() / 2;
    }

    /** With all brokers up and at rest, no rack has two votes more than another that has a broker without one. */
    void requireSpread() {
        Map<Optional<String>, Long> votes = voters.stream()
                .collect(Collectors.groupingBy(
                        voter -> cluster.brokers.get(voter.nodeId()).rack, Collectors.counting()));
        long most = votes.values().stream().reduce(0L, Math::max);
        for (DiskBroker broker : cluster.brokers.values()) {
            Q9_SPREAD_OVER_RACKS.require(
                    broker.rack.isEmpty()
                            || voters.contains(voter(broker.id))
                            || votes.getOrDefault(broker.rack, 0L) + 1 >= most,
                    () -> "the votes " + votes + " beside broker " + broker.id + " in " + broker.rack);
        }
    }

    private static VoterAt voter(int id) {
        return new VoterAt(id, new UUID(0, id), NodeAddress.UNKNOWN);
    }
}
