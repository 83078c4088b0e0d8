package io.ottla.actors.courier;

import akka.actor.Address;
import akka.actor.Dropped;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.Member;
import akka.cluster.UniqueAddress;
import io.ottla.actors.courier.state.Outboxes;
import io.ottla.actors.remote.NodeActors;
import java.io.NotSerializableException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Delivers the letters of arriving bundles, and ticks the {@link Courier}. Bundles replace the heartbeats of Akka's cluster only
 * while every other member is in step. It runs on the network's dispatcher, so it must not block or log.
 */
final class CourierActor {
    /** Akka's failure detector watches so many peers. In a larger cluster, bundles between all pairs would be more messages. */
    private static final int MAX_PEERS = 9;

    private final ActorSystem<?> system;
    private final Courier courier;
    private final Cluster cluster;
    private final ClusterDaemons daemons;

    /** What it is told. */
    sealed interface Command permits Bundle, Tick {}

    private record Tick() implements Command {}

    private CourierActor(ActorSystem<?> system, Courier courier) {
        this.system = system;
        this.courier = courier;
        this.cluster = Cluster.get(system);
        this.daemons = new ClusterDaemons(system);
    }

    static Behavior<Command> create(Courier courier) {
        return Behaviors.setup(context -> Behaviors.withTimers(timers -> {
            CourierActor actor = new CourierActor(context.getSystem(), courier);
            context.watch(context.spawn(GossipPace.create(), "gossip", DispatcherSelector.sameAsParent()));
            timers.startTimerAtFixedRate(new Tick(), Duration.ofMillis(Outboxes.INTERVAL_MS));
            return Behaviors.receive(Command.class)
                    .onMessage(Tick.class, tick -> actor.onTick())
                    .onMessage(Bundle.class, actor::onBundle)
                    .build();
        }));
    }

    private Behavior<Command> onTick() {
        Map<Address, Long> peers = new HashMap<>();
        for (Member member : cluster.state().getMembers()) {
            peers.put(member.address(), member.uniqueAddress().longUid());
        }
        peers.remove(cluster.selfAddress());
        if (courier.tick(peers.size() <= MAX_PEERS ? peers : Map.of()) < peers.size()) {
            daemons.sendHeartbeats();
        }
        return Behaviors.same();
    }

    private Behavior<Command> onBundle(Bundle bundle) {
        var from = new UniqueAddress(NodeActors.akkaAddress(system.name(), bundle.from()), bundle.fromUid());
        if (bundle.toUid() == cluster.selfUniqueAddress().longUid() && courier.heard(from, bundle.hears())) {
            daemons.heardFrom(from);
        }
        // A process at another's address must answer the controller too (safety rule M5).
        bundle.letters().forEach(this::deliver);
        return Behaviors.same();
    }

    private void deliver(Bundle.Letter letter) {
        ActorRef<Object> to = ActorRefResolver.get(system).resolveActorRef(letter.to());
        try {
            to.tell(courier.serializer().fromBinary(letter.bytes(), letter.type()));
        } catch (NotSerializableException unreadable) {
            system.classicSystem()
                    .eventStream()
                    .publish(Dropped.apply(letter, unreadable.toString(), Adapter.toClassic(to)));
        }
    }
}
