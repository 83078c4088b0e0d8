package io.ottla.actors.membership.state;

import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.journal.state.VoterAt;
import java.util.List;
import java.util.Optional;

/** Keeps a recovery from replacing a journal that other nodes still run (safety rule D1). */
public final class RivalVoters {

    private RivalVoters() {}

    /**
     * Why a node that {@code ottla cluster recover} has made the only voter must not join a running cluster; empty if it may.
     *
     * @param own its voters, which are that node alone
     * @param theirs the voters of a node that is up
     * @param members the members of that node's cluster
     */
    public static Optional<String> refusal(KnownVoters own, KnownVoters theirs, List<MemberAt> members) {
        VoterAt self = own.voters().get(0);
        List<Integer> running = theirs.voters().stream()
                .filter(voter -> voter.nodeId() != self.nodeId()
                        && members.stream().anyMatch(member -> member.address().equals(voter.address())))
                .map(VoterAt::nodeId)
                .toList();
        boolean rivals = theirs.recoveries() == own.recoveries()
                ? !theirs.include(self.nodeId(), self.directoryId())
                : theirs.recoveries() < own.recoveries() && running.size() >= theirs.majority();
        return rivals
                ? Optional.of(
                        "'ottla cluster recover' has made this node the only voter, but other nodes run with the voters "
                                + theirs.voters().stream().map(VoterAt::nodeId).toList()
                                + ". To go on from this node's metadata, stop all other nodes, run 'ottla cluster recover --execute' here again,"
                                + " and start this node first. To keep theirs, check that 'ottla cluster quorum' shows a controller."
                                + " Only then move the folder 'quorum' in --data away, and start with --join")
                : Optional.empty();
    }
}
