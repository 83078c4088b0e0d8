package io.ottla.actors.controller;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.Extension;
import akka.actor.typed.ExtensionId;
import io.ottla.balance.BalanceStatus;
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
}
