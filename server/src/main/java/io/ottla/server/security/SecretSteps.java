package io.ottla.server.security;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.ottla.actors.controller.Controller.ConfigChange;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.actors.metadata.SecretReplacement;
import io.ottla.actors.reply.Stages;
import io.ottla.protocol.Broker;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Does this node's share of each step of a {@link SecretReplacement}, and confirms it to the controller. Thread-safe. */
public final class SecretSteps {
    private static final Duration LOOK_EVERY = Duration.ofMillis(500);
    private static final Duration CONFIRM_WITHIN = Duration.ofSeconds(10);

    /** A step that this many looks have found unfinished is worth a warning. */
    private static final int PATIENT_LOOKS = 120;

    private final Broker broker;
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile @Nullable String failure;
    private long step;
    private int looks;

    public SecretSteps(Broker broker) {
        this.broker = broker;
    }

    /**
     * Follows the metadata from now on. Call it when all parts have started.
     *
     * @param signAgain signs what the parts have stored with the new secret; blocks
     */
    public void start(ActorSystem<?> system, Runnable signAgain) {
        Executor blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
        system.scheduler()
                .scheduleWithFixedDelay(
                        LOOK_EVERY, LOOK_EVERY, () -> look(signAgain, blocking), system.executionContext());
    }

    /** Why a replacement does not go on, if it does not. */
    synchronized Optional<String> problem() {
        List<Integer> awaited = SecretReplacement.of(broker.metadata().image()).awaited();
        String reason = failure;
        if (reason != null && awaited.contains(broker.nodeId())) {
            return Optional.of("this node cannot finish replacing the cluster's secret, and keeps trying: " + reason);
        }
        return looks > PATIENT_LOOKS && !awaited.isEmpty()
                ? Optional.of("the old secret of the cluster is still valid: its replacement waits for the nodes "
                        + awaited + "; start them, or decommission them")
                : Optional.empty();
    }

    private synchronized void look(Runnable signAgain, Executor blocking) {
        SecretReplacement replacement = SecretReplacement.of(broker.metadata().image());
        looks = replacement.step() == step ? Math.min(looks, PATIENT_LOOKS) + 1 : 0;
        step = replacement.step();
        if (!replacement.awaited().contains(broker.nodeId()) || !busy.compareAndSet(false, true)) {
            return;
        }
        ConfigChange confirmation = new ConfigChange(NodeSecret.PLACE, replacement.confirmation(broker.nodeId()));
        Runnable work = replacement.phase() == SecretReplacement.Phase.SWITCHED ? signAgain : () -> {};
        var _ = CompletableFuture.runAsync(work, blocking)
                .thenCompose(done -> broker.controller().alterConfigs(List.of(confirmation), false, CONFIRM_WITHIN))
                .whenComplete((altered, failed) -> {
                    failure = failed == null ? null : reason(failed);
                    busy.set(false);
                });
    }

    private static String reason(Throwable failure) {
        return String.valueOf(Stages.unwrap(failure).getMessage());
    }
}
