package io.ottla.actors.membership;

import akka.cluster.Member;
import akka.cluster.MemberStatus;
import io.ottla.actors.membership.state.IdOwners;
import io.ottla.actors.membership.state.MemberAt;
import io.ottla.actors.remote.NodeAddress;
import java.util.Collection;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Assigns ids to new nodes. Only the oldest member assigns them, so concurrent joiners get different ids. If a change
 * of the oldest member causes a duplicate, the controller rejects it at registration.
 */
final class Admissions {
    private final MembershipCore core;
    private final IdOwners owners = new IdOwners();

    Admissions(MembershipCore core) {
        this.core = core;
    }

    /** A node with a new folder asks for its number. */
    void asked(MembershipProtocol.AskAdmission asked) {
        NodeAddress oldest = oldest();
        if (!oldest.equals(core.self().address())) {
            core.wire().send(oldest, asked);
            return;
        }
        IdOwners.Outcome outcome =
                decide(new IdOwners.Claimant(asked.from(), asked.directoryId()), asked.wantedNodeId());
        if (outcome instanceof IdOwners.Admit admit) {
            core.wire()
                    .send(
                            asked.from(),
                            new MembershipProtocol.Admitted(
                                    core.belonging().orElseThrow().clusterId(), admit.nodeId()));
        } else if (outcome instanceof IdOwners.Refuse refuse) {
            refuse(
                    asked.from(),
                    refuse.nodeId(),
                    refuse.owner(),
                    "stop that node first to replace it, or choose another id with --node-id");
        }
    }

    private IdOwners.Outcome decide(IdOwners.Claimant asking, Optional<Integer> wanted) {
        if (wanted.isEmpty()) {
            return owners.any(asking, takenIds(), core.nowMs());
        }
        return wanted.get() == core.nodeId()
                ? new IdOwners.Refuse(core.nodeId(), core.self().address())
                : owners.wanted(wanted.get(), asking, view(), core.nowMs());
    }

    /** Founders and voters have their ids before they register. */
    private Set<Integer> takenIds() {
        Set<Integer> taken = new HashSet<>(Set.of(core.nodeId()));
        core.directory().brokers().forEach(broker -> taken.add(broker.id()));
        core.founding().ifPresent(proposal -> proposal.members().forEach(founder -> taken.add(founder.nodeId())));
        core.voters().ifPresent(known -> known.voters().forEach(voter -> taken.add(voter.nodeId())));
        return taken;
    }

    /** A node that is on its way in, or a member, says who it is. */
    void heard(NodeStatus status) {
        Optional<NodeAddress> rival = rivalOf(status);
        if (rival.isPresent()) {
            refuse(
                    status.address(),
                    status.nodeId(),
                    rival.get(),
                    "this data folder was replaced or is a copy; leave it as it is, or add a node with empty folders and another --node-id");
        } else if (hasIdHere(status)) {
            owners.heard(status.nodeId(), new IdOwners.Claimant(status.address(), status.directoryId()), core.nowMs());
        }
    }

    /** Whether the node is refused, or has to wait because a member with other folders claims its id. */
    boolean isKeptOut(NodeStatus status) {
        return rivalOf(status).isPresent() || isContested(status);
    }

    private boolean isContested(NodeStatus status) {
        Set<NodeAddress> members = view().members();
        return hasIdHere(status)
                && !members.contains(status.address())
                && (status.nodeId() == core.nodeId()
                        || core.directory().brokers().stream()
                                .anyMatch(broker -> broker.id() == status.nodeId()
                                        && !broker.directoryId().equals(status.directoryId())
                                        && members.contains(broker.control())
                                        && !owners.isTakenOver(broker.control(), broker.id())));
    }

    /** The running member that has the id of this node, which is no member. */
    private Optional<NodeAddress> rivalOf(NodeStatus status) {
        if (!hasIdHere(status)) {
            return Optional.empty();
        }
        IdOwners.View view = view();
        return runningWith(status, view)
                .filter(address -> !address.equals(status.address()))
                .filter(address -> !view.members().contains(status.address()));
    }

    private boolean hasIdHere(NodeStatus status) {
        return status.nodeId() >= 0 && status.clusterId().equals(core.gate().clusterId());
    }

    private void refuse(NodeAddress to, int nodeId, NodeAddress owner, String wayOut) {
        core.wire()
                .send(
                        to,
                        new MembershipProtocol.Refused(
                                "node id " + nodeId + " is that of the running node at " + owner + ": " + wayOut));
    }

    /** The reachable member that serves under this node's id. */
    private Optional<NodeAddress> runningWith(NodeStatus status, IdOwners.View view) {
        int nodeId = status.nodeId();
        if (nodeId == core.nodeId()) {
            boolean isCopy = status.directoryId().equals(core.directoryId());
            return isCopy || isRegistered() ? Optional.of(core.self().address()) : Optional.empty();
        }
        return core.directory().brokers().stream()
                .filter(broker -> broker.id() == nodeId && broker.live())
                .map(BrokerDirectory.Entry::control)
                .filter(address -> view.members().contains(address)
                        && !view.unreachable().contains(address)
                        && !address.equals(core.self().address())
                        && !owners.isTakenOver(address, nodeId))
                .findFirst();
    }

    /** Whether the controller has accepted this node's folders. Until then this node may be the one that was replaced. */
    private boolean isRegistered() {
        return core.directory().brokers().stream()
                .anyMatch(broker ->
                        broker.id() == core.nodeId() && broker.directoryId().equals(core.directoryId()));
    }

    private IdOwners.View view() {
        Collection<BrokerDirectory.Entry> brokers = core.directory().brokers();
        Set<NodeAddress> served = brokers.stream()
                .filter(BrokerDirectory.Entry::live)
                .map(BrokerDirectory.Entry::control)
                .collect(Collectors.toSet());
        Set<NodeAddress> unreachable = new HashSet<>();
        core.cluster()
                .state()
                .getUnreachable()
                .forEach(member ->
                        unreachable.add(Wire.member(member.uniqueAddress()).address()));
        return new IdOwners.View(
                brokers.stream()
                        .filter(broker -> broker.live() || !served.contains(broker.control()))
                        .collect(Collectors.toMap(BrokerDirectory.Entry::id, BrokerDirectory.Entry::control)),
                core.members().stream().map(MemberAt::address).collect(Collectors.toSet()),
                unreachable);
    }

    private NodeAddress oldest() {
        Member oldest = core.cluster().selfMember();
        for (Member member : core.cluster().state().getMembers()) {
            if (member.status().equals(MemberStatus.up()) && member.isOlderThan(oldest)) {
                oldest = member;
            }
        }
        return Wire.member(oldest.uniqueAddress()).address();
    }
}
