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

    /** Begins to watch, over nothing yet. */
    public static Vitals start(ActorSystem<?> system) {
        return new Vitals(system, system.systemActorOf(VitalWatch.create(), "ottla-vitals", Props.empty()));
    }

    /** Watches these from now on; they must have been started. */
    public void over(VitalActor... actors) {
        NodeAddress own = NodeActors.own(system);
        for (VitalActor actor : actors) {
            over(actor, NodeActors.at(system, own, actor.path()));
        }
    }

    /** Watches this one, which is at another place than others of its kind, or not on every node. */
    public void over(VitalActor actor, ActorRef<?> reference) {
        watch.tell(new VitalWatch.Over(actor, reference));
    }

    /** Has this run when one has ended, before the actor system ends, which takes a moment. */
    public void whenOneHasEnded(Runnable action) {
        watch.tell(new VitalWatch.WhenOneHasEnded(action));
    }

    /** The node leaves in order: from now on actors may end, and {@code ended} is told of each. */
    public void leave(Consumer<VitalActor> ended) {
        watch.tell(new VitalWatch.Leave(ended));
    }
}
