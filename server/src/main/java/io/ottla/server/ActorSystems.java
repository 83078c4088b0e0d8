package io.ottla.server;

import akka.Done;
import akka.actor.ActorSystemImpl;
import akka.actor.BootstrapSetup;
import akka.actor.CoordinatedShutdown;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.remote.artery.tcp.SSLEngineProvider;
import akka.remote.artery.tcp.SSLEngineProviderSetup;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigValueFactory;
import io.ottla.actors.config.NodeThreads;
import io.ottla.actors.node.NodeConfig;
import io.ottla.actors.remote.NodeActors;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.protocol.outbound.connection.IncarnationKey;
import io.ottla.server.folders.FoundFolders;
import io.ottla.server.lifecycle.Awaits;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.security.NodeHandshakes;
import io.ottla.web.AkkaStages;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Starts and ends a node's actor system. */
final class ActorSystems {
    private static final long STOP_TIMEOUT_SECONDS = 30;

    private ActorSystems() {}

    /**
     * Starts one on a thread of its own; it fails when the address for other nodes is in use.
     *
     * @param withKey whether it gets an {@link IncarnationKey}
     * @param brokerless whether it lacks the role that lets a member run the controller
     */
    static CompletableFuture<ActorSystem<Void>> start(
            NodeOptions options,
            NodeThreads threads,
            FoundFolders folders,
            Optional<? extends SSLEngineProvider> tls,
            RequestMetrics metrics,
            boolean withKey,
            boolean brokerless) {
        CompletableFuture<ActorSystem<Void>> result = new CompletableFuture<>();
        Thread starter = new Thread(
                () -> {
                    try {
                        result.complete(create(options, threads, folders, tls, metrics, withKey, brokerless));
                    } catch (Throwable failure) {
                        result.completeExceptionally(failure);
                    }
                },
                "ottla-starter");
        starter.start();
        return result;
    }

    private static ActorSystem<Void> create(
            NodeOptions options,
            NodeThreads threads,
            FoundFolders folders,
            Optional<? extends SSLEngineProvider> tls,
            RequestMetrics metrics,
            boolean withKey,
            boolean brokerless) {
        try {
            Config config = NodeConfig.of(
                            options.reachedAt().nodeAddress().host(),
                            options.akka().nodeAddress().host(),
                            options.akka().port(),
                            folders.journal(),
                            folders.logDirs().size())
                    // The node formats its folders itself, when it knows what cluster they are for.
                    .withValue("ottla.journal.format-alone", ConfigValueFactory.fromAnyRef(false));
            config = NodeConfig.sized(config, folders.logDirs().size(), threads);
            if (brokerless) {
                config = config.withValue("akka.cluster.roles", ConfigValueFactory.fromIterable(List.of()));
            }
            if (tls.isPresent()) {
                config = config.withValue("akka.remote.artery.transport", ConfigValueFactory.fromAnyRef("tls-tcp"));
            }
            ActorSystemSetup setup = tls.map(own -> (own instanceof ClusterTls cluster
                                    ? cluster.actorSystemSetup()
                                    : ActorSystemSetup.empty())
                            .and(SSLEngineProviderSetup.create(
                                    system -> new NodeHandshakes(own, metrics, NodeHandshakes.MAX_UNFINISHED))))
                    .orElseGet(ActorSystemSetup::empty)
                    .and(BootstrapSetup.create(config));
            return ActorSystem.create(
                    Behaviors.empty(), NodeActors.SYSTEM_NAME, withKey ? setup.and(new IncarnationKey()) : setup);
        } catch (RuntimeException e) {
            throw StartFailure.failed(
                    "cannot listen on " + options.akka() + " for other nodes (" + e.getMessage()
                            + "): choose another address with --akka HOST:PORT",
                    e);
        }
    }

    /**
     * Completes when the system has terminated. After a fatal error in an actor it may never do so, and the node would hold its ports and
     * its folder without serving. So this fails if the last phase of the shutdown takes too long.
     */
    static CompletionStage<?> whenTerminated(ActorSystem<?> system, Duration patience) {
        CompletableFuture<Object> terminated = new CompletableFuture<>();
        AkkaStages.inPlace(system.getWhenTerminated()).thenAccept(terminated::complete);
        Runnable giveUp = () -> terminated.completeExceptionally(
                new IllegalStateException("the actor system does not finish its termination"));
        CoordinatedShutdown.get(system)
                .addTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate(), "patience", () -> {
                    // Unlike a delayed task, this timer keeps nothing of a system that has terminated.
                    var _ = terminated
                            .copy()
                            .orTimeout(patience.toMillis(), TimeUnit.MILLISECONDS)
                            .whenComplete((done, late) -> giveUp.run());
                    return CompletableFuture.completedFuture(Done.done());
                });
        return terminated;
    }

    /** Ends the actor system as a crash does: the other nodes are told nothing. */
    static void end(ActorSystem<?> system) {
        system.terminate();
        Awaits.done(system.getWhenTerminated(), STOP_TIMEOUT_SECONDS);
    }

    /**
     * Leaves the cluster and ends the actor system, if it was started.
     *
     * @param last whether nobody stays of whom leave could be taken: they would not answer any more, and be waited for
     */
    static void stop(CompletableFuture<ActorSystem<Void>> starting, boolean last) {
        try {
            ActorSystem<Void> system = starting.get(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
            if (last) {
                system.terminate();
            } else if (!system.getWhenTerminated().toCompletableFuture().isDone()) {
                CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.unknownReason());
            }
            system.getWhenTerminated().toCompletableFuture().get(STOP_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException neverStarted) {
            return;
        } catch (TimeoutException e) {
            throw new CompletionException("the actor system did not terminate", e);
        }
    }

    /** Whether the actor system has begun to end, or has ended. */
    static boolean isEnding(ActorSystem<?> system) {
        return ((ActorSystemImpl) system.classicSystem()).isTerminating();
    }
}
