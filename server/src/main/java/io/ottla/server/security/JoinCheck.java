package io.ottla.server.security;

import akka.actor.Cancellable;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.options.NodeOptions;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Names the cause when a node waits for nodes that are secured otherwise than itself. They would never answer it. */
public final class JoinCheck {
    private static final Logger LOG = LoggerFactory.getLogger(JoinCheck.class);
    private static final Duration EVERY = Duration.ofSeconds(3);
    private static final String ADVICE = ". Start all nodes with the same file in --secure FILE";

    private final ActorSystem<?> system;
    private final List<HostAndPort> others;
    private final boolean onlyJoins;
    private volatile List<String> logged = List.of();

    public JoinCheck(ActorSystem<?> system, NodeOptions options) {
        this.system = system;
        this.others = options.otherNodes();
        this.onlyJoins = others.size() == options.join().join().size();
    }

    /** The stage, which fails with a {@link StartFailure} once this node is clearly the one that does not fit. */
    public <T extends @Nullable Object> CompletionStage<T> during(CompletionStage<T> waiting) {
        if (others.isEmpty()) {
            return waiting;
        }
        CompletableFuture<T> result = waiting.toCompletableFuture().copy();
        Cancellable checks = system.scheduler()
                .scheduleWithFixedDelay(
                        EVERY, EVERY, () -> check(result), system.dispatchers().lookup(DispatcherSelector.blocking()));
        return result.whenComplete((done, failure) -> checks.cancel());
    }

    /** Of two nodes that are to form a cluster, either may be the wrong one. Both then wait. */
    private void check(CompletableFuture<?> result) {
        List<String> misfits = others.stream()
                .flatMap(peer -> PeerSecurity.of(peer, ClusterTls.of(system).map(ClusterTls::sockets))
                        .map(difference -> "the node at " + peer + " " + difference.words)
                        .stream())
                .toList();
        String cause = String.join("; ", misfits) + ADVICE;
        if (misfits.size() == others.size() && (onlyJoins || others.size() > 1)) {
            result.completeExceptionally(StartFailure.usage("this node cannot join: " + cause));
        } else if (!misfits.isEmpty() && !misfits.equals(logged)) {
            LOG.warn("waiting in vain: {}", cause);
        }
        logged = misfits;
    }
}
