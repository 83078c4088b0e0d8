package io.ottla.actors.courier;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import akka.cluster.Cluster;
import akka.cluster.UniqueAddress;
import akka.serialization.SerializationExtension;
import io.ottla.actors.courier.state.Outboxes;
import io.ottla.actors.courier.state.Outboxes.Departure;
import io.ottla.actors.remote.ControlMessage;
import io.ottla.actors.remote.ControlMessageSerializer;
import io.ottla.actors.remote.NodeActors;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Puts the periodic messages for one peer into one {@link Bundle}. An urgent message leaves at once and takes along those that
 * wait, so no heartbeat is delayed (safety rule M2). Messages travel alone until the courier is started.
 * There is one for each actor system. Thread-safe.
 */
public final class Courier implements Extension {
    /** The name of its actor on every node. */
    public static final String ACTOR = "ottla-courier";

    private static final ExtensionId<Courier> ID = new ExtensionId<>() {
        @Override
        public Courier createExtension(ActorSystem<?> system) {
            return new Courier(system);
        }
    };

    private final ActorSystem<?> system;
    private final Outboxes<Address, Posted> outboxes = new Outboxes<>();

    private record Posted(ActorRef<?> to, ControlMessage message) {}

    private Courier(ActorSystem<?> system) {
        this.system = system;
    }

    /** The courier of this actor system. */
    public static Courier get(ActorSystem<?> system) {
        return ID.apply(system);
    }

    /** Starts the heartbeats and the gossip of a node's Akka cluster, which {@code ottla.conf} leaves to the courier. */
    public void start() {
        system.systemActorOf(
                CourierActor.create(this), ACTOR, DispatcherSelector.fromConfig("ottla.network-dispatcher"));
    }

    /** Sends a message now. */
    public <T extends ControlMessage> void send(ActorRef<T> to, T message) {
        Optional<Departure<Address, Posted>> departure;
        synchronized (outboxes) {
            departure = outboxes.send(to.path().address(), new Posted(to, message), nowMs());
        }
        departure.ifPresentOrElse(this::dispatch, () -> to.tell(message));
    }

    /** Sends a small message with the peer's next bundle. Returns false if there is none, and the caller has to send it. */
    public <T extends ControlMessage> boolean hold(ActorRef<T> to, T message) {
        synchronized (outboxes) {
            return outboxes.hold(to.path().address(), new Posted(to, message), nowMs());
        }
    }

    /** Sends the bundles that are due to these peers. Returns how many of them are in step. */
    int tick(Map<Address, Long> peers) {
        List<Departure<Address, Posted>> due;
        int inStep;
        synchronized (outboxes) {
            outboxes.peers(peers);
            due = outboxes.tick(nowMs());
            inStep = outboxes.inStep(nowMs());
        }
        due.forEach(this::dispatch);
        return inStep;
    }

    /** A bundle has arrived. Returns whether it proves that its sender and this node reach each other. */
    boolean heard(UniqueAddress from, boolean hears) {
        synchronized (outboxes) {
            return outboxes.heard(from.address(), from.longUid(), hears, nowMs());
        }
    }

    ControlMessageSerializer serializer() {
        return (ControlMessageSerializer)
                SerializationExtension.get(system).serializerByIdentity().apply(ControlMessageSerializer.IDENTIFIER);
    }

    private void dispatch(Departure<Address, Posted> departure) {
        ControlMessageSerializer serializer = serializer();
        List<Bundle.Letter> letters = new ArrayList<>();
        for (Posted posted : departure.letters()) {
            letters.add(new Bundle.Letter(
                    ActorRefResolver.get(system).toSerializationFormat(posted.to()),
                    serializer.manifest(posted.message()),
                    serializer.toBinary(posted.message())));
        }
        UniqueAddress self = Cluster.get(system).selfUniqueAddress();
        ActorRef<Bundle> peer = NodeActors.at(system, NodeActors.nodeAddress(departure.to()), ACTOR);
        peer.tell(new Bundle(
                NodeActors.nodeAddress(self.address()), self.longUid(), departure.uid(), departure.hears(), letters));
    }

    private static long nowMs() {
        return System.nanoTime() / 1_000_000;
    }
}
