package io.ottla.actors.journal.state;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Counts the votes in each rack (safety rule Q9). No vote moves to or from a broker that tells no rack, because it may stand in any. */
final class VoterRacks {
    private final Map<UUID, String> racks = new HashMap<>();
    private final Map<String, Integer> votes = new HashMap<>();

    VoterRacks(List<VoterAt> voters, List<VoterPlan.Standing> brokers) {
        brokers.stream()
                .map(VoterPlan.Standing::candidate)
                .forEach(broker -> broker.rack().ifPresent(rack -> racks.put(broker.directoryId(), rack)));
        voters.stream()
                .filter(voter -> racks.containsKey(voter.directoryId()))
                .forEach(voter -> votes.merge(racks.get(voter.directoryId()), 1, Integer::sum));
    }

    /** Orders places for a further vote. No rack is worse than an empty one, and better than one that has a vote. */
    int crowdingAt(VoterCandidate candidate) {
        return candidate.rack().map(rack -> 2 * votes.getOrDefault(rack, 0)).orElse(1);
    }

    /** How many votes the voter's rack has; 1 if it has none. */
    int votesBeside(VoterAt voter) {
        return votes.getOrDefault(racks.get(voter.directoryId()), 1);
    }

    /** Whether the spread gets better if a vote moves from the rack with most to this broker. */
    boolean isImprovedBy(VoterCandidate candidate) {
        int most = votes.values().stream().reduce(0, Math::max);
        return candidate
                .rack()
                .filter(rack -> votes.getOrDefault(rack, 0) + 1 < most)
                .isPresent();
    }
}
