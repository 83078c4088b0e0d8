package io.ottla.actors.membership;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Address;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import io.ottla.actors.membership.state.MemberAt;
import io.ottla.actors.remote.NodeActors;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.stream.StreamSupport;

/** Sends to the membership actor at any address. Delivery is at most once; callers retry. */
final class Wire {
    /** The name of the actor on every node. */
    static final String ACTOR = "ottla-membership";

    private final ActorSystem system;

    Wire(ActorSystem system) {
        this.system = system;
    }

    void send(NodeAddress to, MembershipProtocol.Remote message) {
        system.actorSelection(addressOf(to) + "/system/" + ACTOR).tell(message, ActorRef.noSender());
    }

    /** An address as Akka names it. */
    Address addressOf(NodeAddress node) {
        return NodeActors.akkaAddress(system.name(), node);
    }

    /** Akka's name for an address as ours. */
    static NodeAddress nodeAddress(Address address) {
        if (!address.hasGlobalScope()) {
            throw new IllegalStateException(address + " is not reachable");
        }
        return NodeActors.nodeAddress(address);
    }

    /** A member as ours. */
    static MemberAt member(akka.cluster.UniqueAddress address) {
        return new MemberAt(nodeAddress(address.address()), address.longUid());
    }

    /** Whether a member has a broker, and so may run the controller. Every release has given its members this role. */
    static boolean hasBroker(Member member) {
        return member.hasRole("broker");
    }

    /** The members of the cluster as Akka knows them now. */
    static List<MemberAt> members(Cluster cluster) {
        return StreamSupport.stream(cluster.state().getMembers().spliterator(), false)
                .map(member -> member(member.uniqueAddress()))
                .toList();
    }

    /** Milliseconds of a clock that never goes back. */
    static final LongSupplier CLOCK = () -> System.nanoTime() / 1_000_000;
}
