package io.ottla.actors.journal;

import akka.actor.ActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.javadsl.Adapter;
import io.ottla.actors.courier.Courier;
import io.ottla.actors.journal.state.Outbound;
import io.ottla.actors.journal.state.VoterReply;
import io.ottla.actors.journal.state.VoterRequest;
import io.ottla.actors.remote.NodeActors;
import io.ottla.actors.remote.NodeAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Where a writer's requests go: to this node's voter as they are, to those of other nodes in parcels. */
final class VoterRoutes {
    /** More folders than this were never part of one cluster; addresses of former ones are forgotten. */
    private static final int MAX_ADDRESSES = 1_000;

    private final ActorSystem system;
    private final NodeAddress here;
    private final ActorRef<VoterActor.Command> local;
    private final ActorRef<WriterActor.Command> writer;
    private final ActorRef<Parcel> answers;
    private final Map<UUID, NodeAddress> addresses = new HashMap<>();
    private Set<NodeAddress> peers = Set.of();
    private String cluster = Parcels.NO_CLUSTER;

    VoterRoutes(
            ActorSystem system,
            NodeAddress here,
            ActorRef<VoterActor.Command> local,
            ActorRef<WriterActor.Command> writer) {
        this.system = system;
        this.here = here;
        this.local = local;
        this.writer = writer;
        this.answers = writer.narrow();
    }

    /** The cluster whose journal this is: nobody of another is listened to. */
    void belongTo(String clusterId) {
        cluster = clusterId;
    }

    /** The cluster whose journal this is. */
    String cluster() {
        return cluster;
    }

    /** The nodes to ask besides the voters. */
    void peers(Collection<NodeAddress> nodes) {
        Set<NodeAddress> others = new LinkedHashSet<>(nodes);
        others.remove(here);
        peers = others;
    }

    /** Whether this node knows of another node. */
    boolean hasPeers() {
        return !peers.isEmpty();
    }

    /** Remembers where a folder was found: its node may have moved since the voters were named. */
    void found(VoterReply.Described described) {
        if (addresses.size() < MAX_ADDRESSES || addresses.containsKey(described.directoryId())) {
            addresses.put(described.directoryId(), described.address());
        }
    }

    /** Sends to the voters these are meant for. */
    void send(List<Outbound> requests) {
        for (Outbound outbound : requests) {
            UUID directoryId = outbound.to().directoryId();
            NodeAddress to = addresses.getOrDefault(directoryId, outbound.to().address());
            if (!(outbound.idle() && holdForBundle(to, outbound.request()))) {
                send(to, outbound.request());
            }
        }
    }

    /** Asks this node's voter. */
    void askHere(VoterRequest request) {
        local.tell(new VoterActor.Ask(request, writer));
    }

    /** Asks this node, all peers and these. */
    void askAll(VoterRequest request, Collection<NodeAddress> others) {
        askHere(request);
        Set<NodeAddress> all = new LinkedHashSet<>(peers);
        all.addAll(others);
        all.remove(here);
        all.forEach(node -> send(node, request));
    }

    private void send(NodeAddress to, VoterRequest request) {
        if (to.equals(here)) {
            askHere(request);
            return;
        }
        List<Parcel> parcels = Parcels.pack(cluster, request, Optional.of(answers));
        system.actorSelection(pathOfVoter(to)).tell(parcels.get(0), Adapter.toClassic(answers));
        if (parcels.size() > 1) {
            // Only a selection reaches a node that has come back. Only a reference uses the channel for large
            // messages, where a snapshot does not delay the controller's heartbeats.
            parcels.subList(1, parcels.size()).forEach(voterAt(to)::tell);
        }
    }

    private boolean holdForBundle(NodeAddress to, VoterRequest idle) {
        return !to.equals(here)
                && Courier.get(Adapter.toTyped(system))
                        .hold(
                                voterAt(to),
                                Parcels.pack(cluster, idle, Optional.of(answers))
                                        .get(0)
                                        .asIdle());
    }

    private ActorRef<Parcel> voterAt(NodeAddress node) {
        return ActorRefResolver.get(Adapter.toTyped(system)).resolveActorRef(pathOfVoter(node));
    }

    private String pathOfVoter(NodeAddress node) {
        return NodeActors.akkaAddress(system.name(), node) + "/system/" + VoterActor.NAME;
    }
}
