package io.ottla.actors.membership;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Receive;
import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.membership.MembershipProtocol.Command;
import io.ottla.actors.membership.state.Bootstrap;
import io.ottla.actors.membership.state.BootstrapStep;
import io.ottla.actors.membership.state.BootstrapView;
import io.ottla.actors.membership.state.Candidate;
import io.ottla.actors.membership.state.OlderNodes;
import io.ottla.actors.membership.state.Proposal;
import io.ottla.actors.membership.state.ProposedMember;
import io.ottla.actors.membership.state.Standing;
import io.ottla.actors.remote.NodeAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/** A node whose folders belong to no cluster: it finds one, or begins one with others (safety rule C6). */
final class NotYetMember extends MembershipBehavior {
    private static final long FRESH_MS = 2_000;
    private static final int HEARD_MAX = 1_000;

    /** Long enough for each running member to greet the addresses of its absent nodes. */
    private static final long LISTEN_MS = ActiveMember.LOOK_FOR_STRANGERS.toMillis() + 2_000;

    private final Map<NodeAddress, HeardStatus> heard = new HashMap<>();
    private final OlderNodes olderNodes;
    private boolean writing;

    /** The node begins no cluster before this time. It never does once it has been refused. */
    private long listensUntilMs;

    NotYetMember(MembershipCore core, Checks checks) {
        super(core, checks);
        olderNodes = new OlderNodes(core.nowMs());
        listensUntilMs = core.nowMs() + (core.settings().listens() ? LISTEN_MS : 0);
    }

    private record HeardStatus(NodeStatus status, long atMs) {}

    @Override
    public Receive<Command> createReceive() {
        return answering()
                .onMessage(MembershipProtocol.Tick.class, tick -> onTick())
                .onMessage(MembershipProtocol.Probed.class, this::onProbed)
                .onMessage(MembershipProtocol.Saved.class, this::onSaved)
                .onMessage(MembershipProtocol.NotSaved.class, this::onNotSaved)
                .onMessage(MembershipProtocol.Admitted.class, this::onAdmitted)
                .onMessage(MembershipProtocol.Refused.class, this::onRefused)
                .onAnyMessage(notYet -> this)
                .build();
    }

    private Behavior<Command> onTick() {
        core.contacts().forEach(core::greet);
        return decide();
    }

    private Behavior<Command> onProbed(MembershipProtocol.Probed probed) {
        core.probed(probed);
        return this;
    }

    @Override
    Behavior<Command> onStatus(NodeStatus from) {
        if (core.nowMs() < listensUntilMs && from.standing() == Standing.UP && isStranger(from)) {
            refuseSecondCluster(from);
        }
        if (heard.size() < HEARD_MAX && !from.address().equals(core.self().address()) && !isStranger(from)) {
            heard.put(from.address(), new HeardStatus(from, core.nowMs()));
            olderNodes.heard(from.answer(core.nowMs()));
        }
        return decide();
    }

    /** The clients of that cluster would find this node, and take a second cluster's acknowledgements for their own (safety rule S1). */
    private void refuseSecondCluster(NodeStatus member) {
        listensUntilMs = Long.MAX_VALUE;
        core.outcome()
                .refuse("the data folder is empty, but cluster "
                        + member.clusterId().orElseThrow()
                        + " has had a node at this address: mount that node's volume, or replace it with --join "
                        + member.address() + ", or begin a separate cluster with --bootstrap-expect 1");
    }

    /** Members greet the addresses of their dead nodes. A new node there must not take that for the cluster it is to join (M9). */
    private boolean isStranger(NodeStatus from) {
        Optional<String> expected = core.settings()
                .formerly()
                .map(MembershipSettings.Belonging::clusterId)
                .or(() -> core.bootstrapped().proposal().map(Proposal::clusterId));
        return from.clusterId().isPresent()
                && !from.clusterId().equals(expected)
                && !core.othersToJoin().contains(from.address());
    }

    private Behavior<Command> decide() {
        if (writing) {
            return this;
        }
        long now = core.nowMs();
        heard.values().removeIf(one -> now - one.atMs() > FRESH_MS);
        Optional<MembershipSettings.Belonging> formerly = core.settings().formerly();
        if (formerly.isPresent()) {
            return rejoin(formerly.get().clusterId());
        }
        if (now < listensUntilMs) {
            core.waitsFor(
                    "listening for a cluster that has had a node at this address; --bootstrap-expect 1 skips that");
            return this;
        }
        List<BootstrapView> views =
                heard.values().stream().map(one -> one.status().view()).toList();
        BootstrapView own =
                new BootstrapView(core.candidate(), core.bootstrapped().proposal(), Optional.empty());
        return act(Bootstrap.decide(own, views, () -> Uuid.randomUuid().toString()));
    }

    /** A node that lost its journal copies it from a running cluster, under a new folder id (safety rule Q5). It begins none. */
    private Behavior<Command> rejoin(String clusterId) {
        List<String> named = heard.values().stream()
                .flatMap(one -> one.status().clusterId().stream())
                .toList();
        int nodeId = core.wantedNodeId().orElseThrow();
        boolean wasOnlyVoter = heard.values().stream()
                .filter(one -> one.status().clusterId().equals(Optional.of(clusterId)))
                .flatMap(one -> one.status().voters().stream())
                .reduce(KnownVoters::orNewer)
                .filter(newest ->
                        newest.voters().size() == 1 && newest.voters().get(0).nodeId() == nodeId)
                .isPresent();
        if (wasOnlyVoter) {
            core.outcome()
                    .refuse(
                            "the metadata journal " + core.settings().folder() + " is missing, and node " + nodeId
                                    + " is the only voter, so there is no other copy: mount its volume, or restore it from a backup and run 'ottla cluster recover --execute'");
        } else if (!named.isEmpty()
                && !named.contains(clusterId)
                && heard.keySet().containsAll(core.othersToJoin())) {
            core.outcome()
                    .refuse("the log directories belong to cluster " + clusterId
                            + ", but --join names nodes of cluster " + named.get(0)
                            + ": name nodes of the first, or choose empty folders with --data and log.dirs");
        } else if (!meetsOlderNodes()) {
            askAdmission(
                    clusterId,
                    "the metadata journal " + core.settings().folder() + " is missing, and no member of cluster "
                            + clusterId + " runs to copy it from" + silent()
                            + "; if this node was the only voter, restore that folder from a backup and run 'ottla cluster recover --execute'");
        }
        return this;
    }

    private Behavior<Command> act(BootstrapStep step) {
        if (meetsOlderNodes()) {
            return this;
        }
        if (step instanceof BootstrapStep.Hold hold) {
            // What a node begins alone it need not agree on.
            boolean alone = hold.proposal().members().size() == 1;
            save(
                    alone
                            ? core.bootstrapped().founding(hold.proposal())
                            : core.bootstrapped().holding(hold.proposal()));
        } else if (step instanceof BootstrapStep.Found found) {
            save(core.bootstrapped().founding(found.proposal()));
        } else if (step instanceof BootstrapStep.Adopt adopt) {
            askAdmission(adopt.clusterId(), "cluster " + adopt.clusterId() + " has no member yet");
        } else if (step instanceof BootstrapStep.SameNodeId clash) {
            return sameNodeId(clash);
        } else if (step instanceof BootstrapStep.Await await) {
            core.waitsFor(await.why() + silent());
        }
        return this;
    }

    private boolean meetsOlderNodes() {
        OlderNodes.Verdict verdict = olderNodes.ofNewNode(core.nowMs());
        switch (verdict) {
            case OlderNodes.Proceed _ -> {}
            case OlderNodes.Await(String why) -> core.waitsFor(why);
            case OlderNodes.Refuse(String why) -> core.outcome().refuse(why);
        }
        return !(verdict instanceof OlderNodes.Proceed);
    }

    private void save(MembershipFiles.Bootstrapped next) {
        writing = true;
        core.onDisk(
                () -> core.files().save(next), new MembershipProtocol.Saved(next), MembershipProtocol.NotSaved::new);
    }

    /** The next tick decides, and writes, again. */
    private Behavior<Command> onNotSaved(MembershipProtocol.NotSaved failed) {
        writing = false;
        core.waitsFor(core.cannotWrite(failed.cause()));
        return this;
    }

    private Behavior<Command> onSaved(MembershipProtocol.Saved saved) {
        writing = false;
        core.bootstrapped(saved.bootstrapped());
        Proposal proposal = saved.bootstrapped().proposal().orElseThrow();
        if (!saved.bootstrapped().valid()) {
            tellAll(proposal);
            return decide();
        }
        Candidate self = core.candidate();
        ProposedMember me = proposal.member(self).orElseThrow();
        core.context()
                .getLog()
                .info(
                        "forming cluster {} with nodes {}",
                        proposal.clusterId(),
                        proposal.members().stream().map(ProposedMember::nodeId).toList());
        Behavior<Command> next = admitted(proposal.clusterId(), me.nodeId());
        tellAll(proposal);
        return next;
    }

    /** All that may be waiting for it hear of news at once, not with the next tick. */
    private void tellAll(Proposal proposal) {
        Set<NodeAddress> all = new HashSet<>(heard.keySet());
        proposal.members().forEach(member -> all.add(member.address()));
        all.remove(core.self().address());
        MembershipProtocol.Told news = new MembershipProtocol.Told(core.status());
        all.forEach(address -> core.wire().send(address, news));
    }

    private void askAdmission(String clusterId, String withoutMember) {
        Collection<HeardStatus> all = heard.values();
        all.stream()
                .map(HeardStatus::status)
                .filter(status -> status.clusterId().equals(Optional.of(clusterId)) && status.standing() == Standing.UP)
                .findAny()
                .ifPresentOrElse(this::askAdmissionAt, () -> core.waitsFor(withoutMember));
    }

    private void askAdmissionAt(NodeStatus member) {
        core.wire()
                .send(
                        member.address(),
                        new MembershipProtocol.AskAdmission(
                                core.self().address(), core.directoryId(), core.wantedNodeId()));
        core.waitsFor("asking " + member.address() + " for admission"
                + core.wantedNodeId()
                        .map(id -> " as node " + id + "; a silent node with that id is removed first")
                        .orElse(""));
    }

    private Behavior<Command> onAdmitted(MembershipProtocol.Admitted admitted) {
        return admitted(admitted.clusterId(), admitted.nodeId());
    }

    private Behavior<Command> admitted(String clusterId, int nodeId) {
        core.belongsTo(new MembershipSettings.Belonging(clusterId, nodeId));
        return new Entering(core, checks());
    }

    private Behavior<Command> onRefused(MembershipProtocol.Refused refused) {
        core.outcome().refuse(refused.why());
        return this;
    }

    /** The higher address ends; the lower one waits for it to come back with another number. */
    private Behavior<Command> sameNodeId(BootstrapStep.SameNodeId clash) {
        if (core.self().address().compareTo(clash.other()) > 0) {
            core.outcome()
                    .refuse("node id " + clash.nodeId() + " is also that of the node at " + clash.other()
                            + ": give each node another --node-id");
        } else {
            core.waitsFor("the node at " + clash.other() + " was given node id " + clash.nodeId()
                    + " too: give it another --node-id");
        }
        return this;
    }

    private String silent() {
        Set<NodeAddress> silent = new HashSet<>(core.contacts());
        silent.removeAll(heard.keySet());
        return silent.isEmpty()
                ? ""
                : "; no answer from " + silent
                        + " (are these the addresses those nodes call their own, do all use the same cluster CA or none,"
                        + " and do they reach this one at "
                        + core.self().address() + "?)";
    }
}
