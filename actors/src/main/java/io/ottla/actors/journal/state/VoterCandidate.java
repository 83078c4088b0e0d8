package io.ottla.actors.journal.state;

import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * A registered broker, which may become a voter (safety rule Q6).
 *
 * @param nodeId the broker's number
 * @param directoryId the id of its quorum folder
 * @param address where its actor system is reached
 * @param rack empty if it tells none
 * @param live whether it is heard of now; how long it has been gone is counted from the call that first said so
 */
public record VoterCandidate(int nodeId, UUID directoryId, NodeAddress address, Optional<String> rack, boolean live) {
    /** One without a rack. */
    public VoterCandidate(int nodeId, UUID directoryId, NodeAddress address, boolean live) {
        this(nodeId, directoryId, address, Optional.empty(), live);
    }

    /**
     * This candidate, marked as not live if its folder votes and its node's voter is stuck. The voter of a lost folder says nothing about
     * the new folder.
     */
    public VoterCandidate beside(List<VoterAt> voters, List<Integer> stuckNodes) {
        boolean votes = voters.stream().anyMatch(voter -> voter.directoryId().equals(directoryId));
        return votes && stuckNodes.contains(nodeId)
                ? new VoterCandidate(nodeId, directoryId, address, rack, false)
                : this;
    }

    /** The candidate as a voter. */
    VoterAt asVoter() {
        return new VoterAt(nodeId, directoryId, address);
    }
}
