package io.ottla.actors.node;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ottla.actors.membership.PeerProbe;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.time.Uptime;
import java.time.Duration;

/**
 * The actor that checks whether this node can serve (safety rules M11, M12). It touches no disk and asks no other actor, so it keeps
 * running while they hang. It counts only the time in which it ran, so a pause of the process is not taken for a stall.
 */
final class SelfCheck {
    private static final Duration EVERY = Duration.ofMillis(500);

    private final BrokerParts parts;
    private final ControllerContact contact;
    private final SuspendedCoordinators coordinators;
    private final StallWatch stalls;
    private final IsolationWatch isolation;
    private long lookedAtMs = Uptime.ms();

    enum Command {
        LOOK
    }

    SelfCheck(int nodeId, BrokerParts parts, ControllerContact contact, PeerProbe probe) {
        this.parts = parts;
        this.contact = contact;
        this.coordinators = new SuspendedCoordinators(parts.events());
        this.stalls = new StallWatch(nodeId, parts, coordinators);
        this.isolation = new IsolationWatch(nodeId, parts, probe, coordinators);
    }

    Behavior<Command> behavior() {
        return Behaviors.withTimers(timers -> {
            timers.startTimerWithFixedDelay(Command.LOOK, EVERY);
            return Behaviors.receiveMessage(look -> {
                look(Uptime.ms());
                return Behaviors.same();
            });
        });
    }

    void look(long nowMs) {
        long elapsedMs = Math.min(nowMs - lookedAtMs, 2 * EVERY.toMillis());
        lookedAtMs = nowMs;
        MetadataImage image = parts.metadata().image();
        long stallMs = parts.settings().stallMs();
        contact.stalls(stalls.look(image, nowMs, elapsedMs, stallMs));
        // After twice the stall time, the controller has had time to move those leaderships.
        contact.lostLeaders(stalls.unreachedFor(2 * stallMs));
        isolation.look(image, contact.heardAtMs(), nowMs, elapsedMs, stallMs);
        contact.closedBrokers(isolation.closed());
        coordinators.resume();
    }
}
