package io.ottla.actors.node.vitals;

import akka.actor.ActorRef;
import akka.actor.ActorSelection;
import akka.actor.PoisonPill;
import akka.actor.typed.ActorSystem;
import java.time.Duration;

/**
 * Limits how long a terminating actor system waits for Artery, which has no time-out of its own.
 *
 * <p>In Akka 2.8.5, if the inbound control stream stops first, the outbound control streams complete before they are
 * aborted. Artery's TLS stage ignores completion, so these streams stay open for as long as the peer lives.
 */
final class TransportShutdown {
    /** Twice Artery's {@code shutdown-flush-timeout}. */
    private static final Duration LIMIT = Duration.ofSeconds(2);

    private TransportShutdown() {}

    /** Call when termination begins. Once the waiting actor has stopped, Akka stops all streams and closes their sockets. */
    static void limit(ActorSystem<?> system) {
        ActorSelection waiting = system.classicSystem().actorSelection("/system/remoting-terminator");
        Runnable stop = () -> waiting.tell(PoisonPill.getInstance(), ActorRef.noSender());
        system.scheduler().scheduleOnce(LIMIT, stop, system.executionContext());
    }
}
