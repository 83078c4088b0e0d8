package io.ottla.actors.membership;

import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.membership.state.BootstrapView;
import io.ottla.actors.membership.state.Candidate;
import io.ottla.actors.membership.state.MemberAt;
import io.ottla.actors.membership.state.OlderNodes;
import io.ottla.actors.membership.state.Proposal;
import io.ottla.actors.membership.state.Standing;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The status that a node reports to other nodes.
 *
 * @param self the node with its bootstrap settings
 * @param uid its incarnation
 * @param nodeId its number, -1 as long as it has none
 * @param clusterId the cluster it belongs to: a valid one
 * @param pending the proposal it holds otherwise
 * @param standing where it stands
 * @param voters the newest voters it knows of
 * @param members the members of the cluster it is in, itself included; empty unless it is up
 * @param level the cluster's level, or {@link OlderNodes#LEVEL_UNKNOWN}; 0 from 0.1.0 and older
 * @param reads the highest level that it reads; 0 from 0.4.0 and older
 * @param brokerless whether it has no broker, and so never begins a membership
 */
public record NodeStatus(
        Candidate self,
        long uid,
        int nodeId,
        Optional<String> clusterId,
        Optional<Proposal> pending,
        Standing standing,
        Optional<KnownVoters> voters,
        List<MemberAt> members,
        int level,
        int reads,
        boolean brokerless) {
    public NodeStatus {
        members = List.copyOf(members);
    }

    /** Where it is reached. */
    NodeAddress address() {
        return self.address();
    }

    /** The id of its quorum folder. */
    UUID directoryId() {
        return self.directoryId();
    }

    /** This status as the bootstrap rules see it. */
    BootstrapView view() {
        return new BootstrapView(self, pending, clusterId);
    }

    /** The same as {@link OlderNodes} sees it. */
    OlderNodes.Answer answer(long nowMs) {
        return new OlderNodes.Answer(address(), nodeId, reads, level, nowMs);
    }

    /** Whether it is up in a cluster that does not have this incarnation. A node that has just left lists no members, and says nothing. */
    boolean isUpWithout(MemberAt incarnation) {
        return standing == Standing.UP
                && members.contains(new MemberAt(address(), uid))
                && !members.contains(incarnation);
    }
}
