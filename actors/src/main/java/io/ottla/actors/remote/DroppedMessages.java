package io.ottla.actors.remote;

import akka.actor.Dropped;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import java.util.concurrent.TimeUnit;

/**
 * Logs messages dropped from full queues, at most every 10 s. With dead-letter logging off, Akka drops them silently.
 */
public final class DroppedMessages extends AbstractBehavior<Dropped> {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

    private long untold;
    private long lastToldNanos = System.nanoTime() - PAUSE_NANOS;

    private DroppedMessages(ActorContext<Dropped> context) {
        super(context);
    }

    /** Tells of them as long as this actor system lives. */
    public static void log(ActorSystem<?> system) {
        ActorRef<Dropped> listener = system.systemActorOf(create(), "ottla-dropped-messages", Props.empty());
        system.classicSystem().eventStream().subscribe(Adapter.toClassic(listener), Dropped.class);
    }

    static Behavior<Dropped> create() {
        return Behaviors.setup(DroppedMessages::new);
    }

    @Override
    public Receive<Dropped> createReceive() {
        return newReceiveBuilder().onMessage(Dropped.class, this::onDropped).build();
    }

    private Behavior<Dropped> onDropped(Dropped message) {
        if (message.reason().contains("quarantined")) {
            return this; // Its addressee is gone, which others have told.
        }
        untold++;
        long now = System.nanoTime();
        if (now - lastToldNanos >= PAUSE_NANOS) {
            getContext()
                    .getLog()
                    .warn("dropped {} messages, the last one to {}: {}", untold, message.recipient(), message.reason());
            lastToldNanos = now;
            untold = 0;
        }
        return this;
    }
}
