package io.ottla.actors.courier;

import akka.actor.ActorRef;
import akka.actor.ActorSelection;
import akka.actor.typed.ActorSystem;
import akka.cluster.ClusterHeartbeatSender;
import akka.cluster.UniqueAddress;

/**
 * Drives the actors of Akka's cluster with their own messages. Akka's intervals are fixed at the start, and it has no public way to
 * change them. These messages are internal to Akka, whose version is fixed; {@code CourierTest} fails if they lose their effect.
 */
final class ClusterDaemons {
    private final ActorSelection core;
    private final ActorSelection heartbeats;

    ClusterDaemons(ActorSystem<?> system) {
        core = system.classicSystem().actorSelection("/system/cluster/core/daemon");
        heartbeats = system.classicSystem().actorSelection("/system/cluster/core/daemon/heartbeatSender");
    }

    /** Sends one of Akka's heartbeats to each watched member. Nodes of every version answer it. */
    void sendHeartbeats() {
        heartbeats.tell(akka.cluster.ClusterHeartbeatSender.HeartbeatTick$.MODULE$, ActorRef.noSender());
    }

    /** Counts as this member's answer to a heartbeat. Akka ignores an incarnation that it does not watch. */
    void heardFrom(UniqueAddress member) {
        heartbeats.tell(new ClusterHeartbeatSender.HeartbeatRsp(member, 0, System.nanoTime()), ActorRef.noSender());
    }

    /** Compares the membership with one other member. */
    void gossip() {
        core.tell(akka.cluster.InternalClusterAction.GossipTick$.MODULE$, ActorRef.noSender());
    }
}
