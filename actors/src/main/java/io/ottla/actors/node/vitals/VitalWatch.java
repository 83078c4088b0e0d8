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
        // The system ends its own actors last: they do not end by themselves then.
        context.watchWith(context.getSystem(), new SystemEnds());
    }

    /** A watch over nothing yet. */
    static Behavior<Command> create() {
        return Behaviors.setup(VitalWatch::new);
    }

    /** What it can be told. */
    sealed interface Command {}

    /** The node cannot live without this actor. */
    record Over(VitalActor actor, ActorRef<?> reference) implements Command {}

    /** What to do first when one has ended. */
    record WhenOneHasEnded(Runnable action) implements Command {}

    /** The node leaves in order. */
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

    /** Also a node that never served leaves in order, or that others have downed: its part in the controller ends then. */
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

    /** Nobody watches the watch. */
    private Behavior<Command> onPostStop(PostStop stopped) {
        getContext().getSystem().terminate();
        return this;
    }
}
