package io.ottla.server;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.server.lifecycle.Awaits;
import io.ottla.server.lifecycle.NodeResources;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.NodeSettings;
import io.ottla.web.health.Health;
import io.ottla.web.health.HealthCheck;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One incarnation of a node: folders, actor system, broker and ports. {@link #close} leaves the cluster and flushes every log;
 * {@link #abandon} is for a node that was removed from the cluster. Only the first of the two has an effect, and an interrupt
 * cuts neither short.
 */
final class NodeRun implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(NodeRun.class);
    private static final long LONGEST_PAUSE_MS = 10_000;

    private final NodeOptions options;
    private final BrokerSettings settings;
    private final CompletionStage<?> terminated;
    private final List<HealthCheck> logins;
    private final HealthCheck broker;
    private final NodeResources stop;
    private final NodeResources crash;
    private boolean ended;

    /**
     * A node that serves.
     *
     * @param logins are ready when it can authenticate its users
     * @param broker is ready when its replicas have caught up
     * @param stop ends it in order
     * @param crash ends it when there is no time or nobody to take leave of
     */
    NodeRun(
            NodeOptions options,
            BrokerSettings settings,
            CompletionStage<?> terminated,
            List<HealthCheck> logins,
            HealthCheck broker,
            NodeResources stop,
            NodeResources crash) {
        this.options = options;
        this.settings = settings;
        this.terminated = terminated;
        this.logins = logins;
        this.broker = broker;
        this.stop = stop;
        this.crash = crash;
    }

    /**
     * Starts; it serves when this returns. It waits for other nodes as long as it takes, and begins anew, as a new incarnation, when its
     * actor system ends meanwhile: those that it was joining are gone, or have gone on without it, or a part of it has failed.
     */
    static NodeRun start(NodeOptions options, NodeSettings settings) {
        for (int failures = 0; ; failures++) {
            try {
                Awaits.pause(Math.min(failures / 2 * 1_000L, LONGEST_PAUSE_MS));
                return NodeStartup.attempt(options, settings);
            } catch (Awaits.EndedFirst beforeItServed) {
                log.warn("the actor system terminated during startup; restarting the node as a new incarnation");
            }
        }
    }

    /** Its options with the ports that it got. */
    NodeOptions options() {
        return options;
    }

    BrokerSettings settings() {
        return settings;
    }

    /** Why it cannot authenticate its users, if it cannot. */
    Optional<String> loginObstacle() {
        return obstacle(logins);
    }

    /** Why the next node should not restart yet, if it should not. */
    Optional<String> restartObstacle() {
        return obstacle(List.of(broker));
    }

    private static Optional<String> obstacle(List<HealthCheck> checks) {
        return checks.stream()
                .map(HealthCheck::check)
                .filter(Health.NotReady.class::isInstance)
                .map(found -> ((Health.NotReady) found).reason())
                .findFirst();
    }

    /** Completes when its actor system has ended, by {@link #close} or by itself. */
    CompletionStage<?> whenTerminated() {
        return terminated;
    }

    /**
     * Ends it as a crash would.
     *
     * @throws IllegalStateException if a thread does not leave a disk
     */
    void abandon() {
        end(crash);
    }

    /** Stops serving, flushes and closes every log, leaves the cluster, and ends. */
    @Override
    public void close() {
        end(stop);
    }

    private synchronized void end(NodeResources resources) {
        if (!ended) {
            ended = true;
            Awaits.uninterruptibly(resources::close);
        }
    }
}
