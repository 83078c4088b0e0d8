package io.ottla.actors.membership;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Receive;
import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.membership.MembershipProtocol.Command;
import io.ottla.actors.membership.state.OlderNodes;
import io.ottla.actors.membership.state.Standing;
import io.ottla.actors.remote.NodeAddress;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * A node whose folders do not show a level at which this version runs. It asks the other nodes, and writes nothing until {@link OlderNodes}
 * lets it go on (safety rule M15).
 */
final class BeforeMigration extends MembershipBehavior {
    private final MembershipSettings.Belonging belonging;
    private final OlderNodes olderNodes;
    private KnownVoters voters;

    BeforeMigration(MembershipCore core, Checks checks, MembershipSettings.Belonging belonging, KnownVoters voters) {
        super(core, checks);
        this.belonging = belonging;
        this.voters = voters;
        olderNodes = new OlderNodes(core.nowMs());
        core.gate().belongTo(belonging.clusterId());
        // In this standing the node grants nothing, and no version waits for it to begin the membership.
        core.standing(Standing.ENDING);
    }

    @Override
    public Receive<Command> createReceive() {
        return answering()
                .onMessage(MembershipProtocol.Tick.class, tick -> onTick())
                .onMessage(MembershipProtocol.Probed.class, this::onProbed)
                .onMessage(MembershipProtocol.Refused.class, refused -> refuse(refused.why()))
                .onAnyMessage(notYet -> this)
                .build();
    }

    private Behavior<Command> onTick() {
        contacts().forEach(core::greet);
        return step();
    }

    private Behavior<Command> onProbed(MembershipProtocol.Probed probed) {
        core.probed(probed);
        if (probed.gone()) {
            olderNodes.absent(probed.address(), core.nowMs());
        }
        return step();
    }

    @Override
    Behavior<Command> onStatus(NodeStatus from) {
        if (from.clusterId().equals(core.gate().clusterId())) {
            olderNodes.heard(from.answer(core.nowMs()));
            voters = from.voters().map(voters::orNewer).orElse(voters);
        } else {
            olderNodes.absent(from.address(), core.nowMs());
        }
        return step();
    }

    private Set<NodeAddress> contacts() {
        Set<NodeAddress> all = new LinkedHashSet<>(core.contacts());
        voters.voters().stream()
                .filter(voter -> voter.nodeId() != belonging.nodeId())
                .forEach(voter -> all.add(voter.address()));
        all.remove(core.self().address());
        return all;
    }

    private Behavior<Command> step() {
        if (core.outcome().admitted().isDone()) {
            return this;
        }
        return switch (olderNodes.ofOldFolders(belonging.nodeId(), contacts(), voters, core.nowMs())) {
            case OlderNodes.Proceed _ -> {
                core.standing(Standing.OUTSIDE);
                core.belongsTo(belonging);
                yield new Entering(core, checks());
            }
            case OlderNodes.Await(String why) -> {
                core.waitsFor(why);
                yield this;
            }
            case OlderNodes.Refuse(String why) -> refuse(why);
        };
    }

    private Behavior<Command> refuse(String why) {
        core.outcome().refuse(why);
        return this;
    }
}
