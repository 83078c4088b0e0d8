package io.ottla.actors.controller;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.balance.BalanceStatus;
import io.ottla.limits.Capability;
import java.util.Optional;

/** What a node knows of the balancer without asking. One for each actor system. Thread-safe. */
public final class BalanceBoard implements Extension {
    private static final ExtensionId<BalanceBoard> ID = new ExtensionId<>() {
        @Override
        public BalanceBoard createExtension(ActorSystem<?> system) {
            return new BalanceBoard();
        }
    };

    private volatile Optional<BalanceStatus> status = Optional.empty();
    private volatile long askedInEpoch = -1;

    /** The board of this node. */
    public static BalanceBoard of(ActorSystem<?> system) {
        return ID.apply(system);
    }

    /** The result of the last round; empty unless the balancer runs on this node. */
    public Optional<BalanceStatus> status() {
        return status;
    }

    /** The balancer on this node has finished a round, or has stopped. */
    public void show(Optional<BalanceStatus> latest) {
        status = latest;
    }

    /** The balancer of the controller with this epoch has asked this node for its load. */
    public void askedIn(long controllerEpoch) {
        askedInEpoch = controllerEpoch;
    }

    /** Whether the controller of this image can read a question about the balance. An older version has no balancer. */
    public boolean hasBalancer(MetadataImage image) {
        return image.allows(Capability.BALANCER) || askedInEpoch >= image.controllerEpoch();
    }
}
