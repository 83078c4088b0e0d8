package io.ottla.actors.health.state;

import io.ottla.actors.journal.state.VoterPlan;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.DrainedBrokers;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.RestartSafety;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Compares the voters of the metadata journal with what the registered brokers call for (safety rule Q6).
 *
 * @param voters the node ids of the voters; empty while they are unknown
 * @param stuck those of them that store no entries
 * @param mostVoters {@code ottla.metadata.voters}
 */
public record VoterCount(MetadataImage image, List<Integer> voters, List<Integer> stuck, int mostVoters) {
    private static final int FEW = 3;

    /** Missing voters, and voters that are down or stuck. */
    public List<Finding> findings() {
        List<Finding> findings = new ArrayList<>();
        if (!voters.isEmpty() && voters.size() < wanted()) {
            findings.add(Finding.of(
                    WarningKind.TOO_FEW_VOTERS,
                    "voters " + voters,
                    "the registered brokers call for " + wanted() + " voters",
                    0));
        }
        voters.stream()
                .filter(voter -> image.liveBroker(voter).isEmpty())
                .forEach(voter ->
                        findings.add(Finding.of(WarningKind.TOO_FEW_VOTERS, "node " + voter, "this voter is down", 0)));
        stuck.stream()
                .filter(voter -> image.liveBroker(voter).isPresent())
                .forEach(voter -> findings.add(Finding.of(
                        WarningKind.TOO_FEW_VOTERS,
                        "node " + voter,
                        "this voter runs, but does not store the journal's entries; its log says why",
                        0)));
        betterSpread().ifPresent(findings::add);
        return findings;
    }

    /** Safety rule Q9. The controller moves a vote within seconds, unless a voter is down. */
    private Optional<Finding> betterSpread() {
        Map<String, Long> votes = voters.stream()
                .flatMap(voter -> image.node(voter).flatMap(BrokerImage::rack).stream())
                .collect(Collectors.groupingBy(rack -> rack, TreeMap::new, Collectors.counting()));
        long most = votes.values().stream().reduce(0L, Math::max);
        Set<Integer> drained = DrainedBrokers.of(image);
        return image.brokers().values().stream()
                .filter(broker -> !broker.fenced() && !voters.contains(broker.id()) && !drained.contains(broker.id()))
                .filter(broker -> broker.rack()
                        .filter(rack -> votes.getOrDefault(rack, 0L) + 1 < most)
                        .isPresent())
                .min(Comparator.comparingInt(BrokerImage::id))
                .map(better -> Finding.of(
                        WarningKind.PLACEMENT,
                        "voters " + voters,
                        "the racks have the votes " + votes + ", so node " + better.id()
                                + " should get one; that needs all voters running",
                        0));
    }

    /**
     * Whether the journal loses its majority without this broker, and waiting can change that: another voter is down or stuck, or more are
     * due. The only voter of a cluster that is meant to have one does not count.
     */
    public boolean majorityDependsOn(int broker) {
        boolean noneToSpare = voters.contains(broker) && voters.size() < FEW && voters.size() < wanted();
        return noneToSpare || RestartSafety.quorumDependsOn(image, broker, voters, stuck);
    }

    private int wanted() {
        Set<Integer> drained = DrainedBrokers.of(image);
        long staying = image.brokers().keySet().stream()
                .filter(id -> !drained.contains(id))
                .count();
        return VoterPlan.votersFor(staying, mostVoters);
    }
}
