package io.ottla.server;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.SettingsException;
import io.ottla.actors.membership.MembershipRefusedException;
import io.ottla.actors.node.NodeRefusedException;
import io.ottla.actors.reply.Stages;
import io.ottla.server.address.HostAndPort;
import io.ottla.server.folders.FolderLock;
import io.ottla.server.folders.FolderOwner;
import io.ottla.server.folders.FoundFolders;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.listeners.PortClaims;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.NodeSettings;
import io.ottla.server.options.Roles;
import io.ottla.server.parts.NodeParts;
import io.ottla.server.parts.NodeTiers;
import io.ottla.server.security.Exposure;
import io.ottla.server.security.HttpAccess;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One node. It locks its folder from {@link #start} to {@link #close}. When its actor system terminates, after removal
 * from the cluster or a failure, it restarts as a new incarnation on the same folders and ports (safety rule M4).
 */
public final class Node implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(Node.class);

    private final FolderLock lock;
    private final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    private volatile NodeRun run;
    private @Nullable Thread again;
    private CompletableFuture<@Nullable Void> startedAgain = CompletableFuture.completedFuture(null);
    private boolean closing;

    private Node(FolderLock lock, NodeRun run) {
        this.lock = lock;
        this.run = run;
    }

    /**
     * Starts a node; it serves when this returns. A node that is to join others waits for them as long as it takes, and says in
     * the log what it waits for.
     *
     * @throws StartFailure if it cannot start, in words for its operator
     */
    public static Node start(NodeOptions options) {
        try {
            NodeSettings settings = checkedSettings(options);
            FoundFolders.check(options, settings);
            SecurityCheck.run(options, settings.broker());
            logWhatDoesNothing(settings);
            new Exposure(options, settings.broker())
                    .openPorts()
                    .forEach(port -> log.warn("{} serves other machines without a login", port));
            FolderLock lock = FolderLock.take(FoundFolders.journal(options.dataDir()));
            try {
                Node node = new Node(lock, NodeRun.start(options, settings));
                node.watch();
                return node;
            } catch (RuntimeException | Error failure) {
                lock.close();
                throw failure;
            }
        } catch (RuntimeException failure) {
            throw startFailure(failure);
        }
    }

    /**
     * Checks the settings, and the certificates that they name, as a start does. Creates no file and contacts no node.
     *
     * @throws StartFailure for the first mistake
     */
    public static void check(NodeOptions options) {
        try {
            BrokerSettings settings = checkedSettings(options).broker();
            SecurityCheck.run(options, settings);
            NodeTiers.mistake(settings).ifPresent(mistake -> {
                throw StartFailure.usage(mistake);
            });
        } catch (RuntimeException failure) {
            throw startFailure(failure);
        }
    }

    private static NodeSettings checkedSettings(NodeOptions options) {
        NodeSettings settings = NodeSettings.of(options);
        PortClaims.check(options, settings, Roles.select(settings.broker()));
        NodeParts.checkClients(settings.broker());
        Roles.check(settings.broker());
        return settings;
    }

    /** Where the Kafka port listens. */
    public HostAndPort kafka() {
        return run.options().kafka();
    }

    /** Where the HTTP port listens. */
    public HostAndPort http() {
        return run.options().http();
    }

    /** Where other nodes reach it. */
    public HostAndPort akka() {
        return run.options().akka();
    }

    /** The options with which it would restart on the same ports. */
    public NodeOptions options() {
        return run.options();
    }

    /** The port of each Kafka listener for clients, by the listener's name. */
    public Map<String, Integer> listenerPorts() {
        return NodeSettings.of(options()).broker().listeners().stream()
                .collect(Collectors.toMap(listener -> listener.name(), listener -> listener.port()));
    }

    /** The URL of the HTTP port. */
    public String httpUrl() {
        return HttpAccess.scheme(settings()) + http();
    }

    /** The settings that it was started with. */
    BrokerSettings settings() {
        return run.settings();
    }

    /** Why it cannot authenticate its users, if it cannot. */
    Optional<String> loginObstacle() {
        return run.loginObstacle();
    }

    /** Why the next node should not restart yet, if it should not. */
    Optional<String> restartObstacle() {
        return run.restartObstacle();
    }

    /** Completes when the node has ended by {@link #close} or {@link #kill}; fails when it ended by itself for good. */
    public CompletionStage<?> whenTerminated() {
        return ended;
    }

    /** Stops serving, flushes and closes every log, leaves the cluster, and ends. Harmless when called again. */
    @Override
    public void close() {
        end(NodeRun::close);
    }

    /** Ends as a crash does: the other nodes are told nothing, and the next start finds no clean shutdown. */
    public void kill() {
        end(NodeRun::abandon);
    }

    private interface Ending {
        void of(NodeRun run);
    }

    private void end(Ending ending) {
        if (!stopStartingAgain()) {
            return;
        }
        try {
            ending.of(run);
        } finally {
            lock.close();
            ended.complete(null);
        }
    }

    /** Whether this is the first call. */
    private boolean stopStartingAgain() {
        Thread starting;
        CompletableFuture<?> started;
        synchronized (this) {
            if (closing) {
                return false;
            }
            closing = true;
            starting = again;
            started = startedAgain;
        }
        if (starting != null) {
            starting.interrupt();
        }
        // Unlike Thread.join, this is not cut short on an interrupted thread.
        started.join();
        return true;
    }

    private void watch() {
        run.whenTerminated().thenRun(this::startAgain).exceptionally(failure -> {
            ended.completeExceptionally(failure);
            return null;
        });
    }

    private synchronized void startAgain() {
        if (!closing) {
            startedAgain = CompletableFuture.runAsync(this::begin, task -> {
                Thread thread = new Thread(task, "ottla-node");
                again = thread;
                thread.start();
            });
        }
    }

    private void begin() {
        try {
            log.warn("the actor system terminated; restarting the node as a new incarnation");
            run.abandon();
            run = NodeRun.start(run.options(), NodeSettings.of(run.options()));
            watch();
        } catch (RuntimeException | Error e) {
            if (!isClosing()) {
                ended.completeExceptionally(startFailure(e));
            }
        }
    }

    private synchronized boolean isClosing() {
        return closing;
    }

    private static void logWhatDoesNothing(NodeSettings settings) {
        settings.broker().noEffect().forEach((name, why) -> log.warn("the setting {} has no effect: {}", name, why));
        settings.broker()
                .ignored()
                .forEach((name, why) -> log.info("the setting {} is ignored and has no effect: {}", name, why));
    }

    /** Failures that an operator can do something about are told in one line; others keep their cause for the log. */
    private static StartFailure startFailure(Throwable failure) {
        Optional<String> denial = failure instanceof StartFailure ? Optional.empty() : FolderOwner.denial(failure);
        if (denial.isPresent()) {
            return StartFailure.failed(denial.get(), failure);
        }
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof StartFailure known) {
                return known;
            }
            if (cause instanceof SettingsException) {
                return StartFailure.usage(String.valueOf(cause.getMessage()));
            }
            if (cause instanceof MembershipRefusedException || cause instanceof NodeRefusedException) {
                return StartFailure.failed(String.valueOf(cause.getMessage()), failure);
            }
        }
        Throwable cause = Stages.unwrap(failure);
        return StartFailure.failed("the node cannot start: " + cause.getMessage(), failure);
    }
}
