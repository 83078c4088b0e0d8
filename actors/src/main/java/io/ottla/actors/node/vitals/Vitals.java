package io.ottla.actors.node.vitals;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import io.ottla.actors.remote.NodeActors;
import io.ottla.actors.remote.NodeAddress;
import java.util.function.Consumer;

/**
 * Terminates the actor system when a {@link VitalActor} stops, because the node would otherwise look alive without
 * doing its work. The node's owner then restarts it. Thread-safe.
 */
public final class Vitals {
    private final ActorSystem<?> system;
    private final ActorRef<VitalWatch.Command> watch;

    private Vitals(ActorSystem<?> system, ActorRef<VitalWatch.Command> watch) {
        this.system = system;
        this.watch = watch;
    }

    /** Starts the watching actor, which watches nothing yet. */
    public static Vitals start(ActorSystem<?> system) {
        return new Vitals(system, system.systemActorOf(VitalWatch.create(), "ottla-vitals", Props.empty()));
    }

    /** Watches these actors at their usual paths. They must have been started. */
    public void over(VitalActor... actors) {
        NodeAddress own = NodeActors.own(system);
        for (VitalActor actor : actors) {
            over(actor, NodeActors.at(system, own, actor.path()));
        }
    }

    /** Watches an actor by its reference, for one that is not at a fixed path or not on every node. */
    public void over(VitalActor actor, ActorRef<?> reference) {
        watch.tell(new VitalWatch.Over(actor, reference));
    }

    /** Sets an action that runs as soon as a vital actor has stopped. Terminating the actor system takes a moment longer. */
    public void whenOneHasEnded(Runnable action) {
        watch.tell(new VitalWatch.WhenOneHasEnded(action));
    }

    /** Announces an orderly shutdown. From now on vital actors may stop, and {@code ended} is called for each. */
    public void leave(Consumer<VitalActor> ended) {
        watch.tell(new VitalWatch.Leave(ended));
    }
}
