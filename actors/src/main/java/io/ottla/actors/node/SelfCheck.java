package io.ottla.actors.node;

import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.ottla.actors.membership.PeerProbe;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.time.Uptime;
import java.time.Duration;

/**
 * The actor that finds out whether this node can serve (safety rules M11, M12). It touches no disk and asks no other actor, so it goes
 * on while they hang. Only time in which it ran counts: a pause of the process is no stall.
 */
final class SelfCheck {
    private static final Duration EVERY = Duration.ofMillis(500);

    private final BrokerParts parts;
    private final ControllerContact contact;
    private final SuspendedCoordinators coordinators;
    private final StallWatch stalls;
    private final IsolationWatch isolation;
    private long lookedAtMs = Uptime.ms();

    /** What it is told. */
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
        // By then the controller has had its time to move the leaderships.
        contact.lostLeaders(stalls.unreachedFor(2 * stallMs));
        isolation.look(image, contact.heardAtMs(), nowMs, elapsedMs, stallMs);
        coordinators.resume();
    }
}
