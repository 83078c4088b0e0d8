package io.ottla.actors.node.vitals;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The actor behind {@link Vitals}. It ends with the actor system, and the actor system with it. */
final class VitalWatch extends AbstractBehavior<VitalWatch.Command> {
    private Runnable whenOneHasEnded = () -> {};
    private @Nullable Consumer<VitalActor> leaving;
    private boolean ending;

    private VitalWatch(ActorContext<Command> context) {
        super(context);
        // A terminating system stops its system actors last. Once termination has begun, their stops are not failures.
        context.watchWith(context.getSystem(), new SystemEnds());
    }

    static Behavior<Command> create() {
        return Behaviors.setup(VitalWatch::new);
    }

    sealed interface Command {}

    /** Starts watching this actor. */
    record Over(VitalActor actor, ActorRef<?> reference) implements Command {}

    /** Sets the action that runs when a vital actor has stopped, before the actor system terminates. */
    record WhenOneHasEnded(Runnable action) implements Command {}

    /** The node shuts down in an orderly way, so vital actors may stop. */
    record Leave(Consumer<VitalActor> ended) implements Command {}

    private record Ended(VitalActor actor) implements Command {}

    private record SystemEnds() implements Command {}

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Over.class, this::onOver)
                .onMessage(WhenOneHasEnded.class, this::onWhenOneHasEnded)
                .onMessage(Leave.class, this::onLeave)
                .onMessage(Ended.class, this::onEnded)
                .onMessage(SystemEnds.class, this::onSystemEnds)
                .onSignal(PostStop.class, this::onPostStop)
                .build();
    }

    private Behavior<Command> onOver(Over over) {
        getContext().watchWith(over.reference(), new Ended(over.actor()));
        return this;
    }

    private Behavior<Command> onWhenOneHasEnded(WhenOneHasEnded told) {
        whenOneHasEnded = told.action();
        return this;
    }

    private Behavior<Command> onLeave(Leave leave) {
        leaving = leave.ended();
        return this;
    }

    private Behavior<Command> onEnded(Ended ended) {
        if (leaving != null) {
            leaving.accept(ended.actor());
        } else if (!ending && !leavesTheCluster()) {
            ending = true;
            whenOneHasEnded.run();
            getContext()
                    .getLog()
                    .error(
                            "vital actor {} stopped; restarting the node. If the actor failed, the cause is logged above",
                            ended.actor().path());
            getContext().getSystem().terminate();
        }
        return this;
    }

    /**
     * Whether Akka's coordinated shutdown runs, as it does for a node that never served or was downed. The controller's actors stop as part
     * of it.
     */
    private boolean leavesTheCluster() {
        return CoordinatedShutdown.get(getContext().getSystem())
                .getShutdownReason()
                .isPresent();
    }

    private Behavior<Command> onSystemEnds(SystemEnds ends) {
        ending = true;
        TransportShutdown.limit(getContext().getSystem());
        return this;
    }

    /** No actor watches this one, so it terminates the actor system itself when it stops. */
    private Behavior<Command> onPostStop(PostStop stopped) {
        getContext().getSystem().terminate();
        return this;
    }
}
