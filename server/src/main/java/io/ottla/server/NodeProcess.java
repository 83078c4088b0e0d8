package io.ottla.server;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.protocol.sasl.ReplayCache;
import io.ottla.server.lifecycle.Awaits;
import io.ottla.server.lifecycle.StartFailure;
import io.ottla.server.logging.Logging;
import io.ottla.server.options.NodeOptions;
import io.ottla.server.options.Roles;
import io.ottla.server.security.HttpAccess;
import io.ottla.storage.codec.Codecs;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node that is a whole process: starts it, says so, and keeps it until a signal ends it. Lives on the main thread; the
 * shutdown hook runs on its own.
 */
public final class NodeProcess {
    /** Set for a node that shall end when its standard input does: with the process that started it. */
    public static final String ENDS_WITH_INPUT = "ottla.ends.with.input";

    private static final long CHECK_INTERVAL_MS = 50;

    private final NodeOptions options;
    private final PrintStream out;
    private final ReadyLine.Hint hint;
    private final Logging logging;

    /** Empty if the start failed. */
    private final CompletableFuture<Optional<Node>> started = new CompletableFuture<>();

    private volatile boolean ending;
    private volatile int exitCode;

    private NodeProcess(NodeOptions options, PrintStream out, ReadyLine.Hint hint, Logging logging) {
        this.options = options;
        this.out = out;
        this.hint = hint;
        this.logging = logging;
    }

    /**
     * Runs a node until the process is told to end (which then exits with 0), or until the node ends by itself.
     *
     * @param options what to start
     * @param out where the ready line goes
     * @param hint how the ready line proposes commands
     * @param verbose whether the log tells details
     * @param setUp runs when the node serves, before the ready line
     * @return the exit code for a node that ended by itself
     * @throws StartFailure if it cannot start
     */
    public static int run(
            NodeOptions options, PrintStream out, ReadyLine.Hint hint, boolean verbose, Consumer<Node> setUp) {
        ReplayCache.replaceThatOfTheJdk();
        boolean json =
                options.settings().getOrDefault("ottla.log.format", "").strip().equals("json");
        return new NodeProcess(options, out, hint, Logging.ofNode(verbose, json)).run(setUp);
    }

    private int run(Consumer<Node> setUp) {
        if (Boolean.getBoolean(ENDS_WITH_INPUT)) {
            endWithInput();
        }
        Thread starter = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> end(starter), "ottla-shutdown"));
        return start().map(node -> serve(node, setUp)).orElse(0);
    }

    private int serve(Node node, Consumer<Node> setUp) {
        logToFile(node.settings());
        try {
            setUp.accept(node);
        } catch (RuntimeException e) {
            if (ending) {
                return 0; // A signal closed the node under the set-up.
            }
            exitCode = 1;
            throw e;
        }
        // A rolling restart must stop at a node that admits nobody.
        if (awaitNo(node::loginObstacle, node)) {
            announce(node);
        }
        if (options.mode() == NodeOptions.Mode.START) {
            Codecs.tryAll();
        }
        if (Systemd.listens() && awaitNo(node::restartObstacle, node)) {
            notifySystemd();
        }
        return untilTerminated(node);
    }

    /** Returns false if the node ends first. */
    private boolean awaitNo(Supplier<Optional<String>> obstacles, Node node) {
        CompletableFuture<?> ended = node.whenTerminated().toCompletableFuture();
        Optional<String> logged = Optional.empty();
        while (!ending && !ended.isDone()) {
            Optional<String> obstacle = obstacles.get();
            if (obstacle.isEmpty()) {
                return true;
            }
            if (logged.isEmpty() || !withoutNumbers(obstacle.get()).equals(withoutNumbers(logged.get()))) {
                log().info("the node is not ready yet: {}", obstacle.get());
                logged = obstacle;
            }
            Awaits.pause(CHECK_INTERVAL_MS);
        }
        return false;
    }

    /** A supervisor must not take a node for ready that a signal is already stopping. */
    private synchronized void announce(Node node) {
        if (!ending) {
            out.println(ReadyLine.of(
                    node.kafka(),
                    node.http(),
                    HttpAccess.scheme(node.settings()),
                    Roles.select(node.settings()).stream()
                            .anyMatch(part -> part.name().equals("console")),
                    ProcessAge.seconds(Instant.now()),
                    hint));
            out.flush();
        }
    }

    private synchronized void notifySystemd() {
        if (!ending) {
            Systemd.notifyReady();
        }
    }

    /** A count that falls is no new obstacle. */
    private static String withoutNumbers(String reason) {
        return reason.replaceAll("\\d+", "");
    }

    private static void endWithInput() {
        Thread watch = new Thread(
                () -> {
                    try {
                        System.in.transferTo(OutputStream.nullOutputStream());
                    } catch (IOException e) {
                        log().debug("standard input has ended", e);
                    }
                    System.exit(0);
                },
                "ottla-input");
        watch.setDaemon(true);
        watch.start();
    }

    /** Empty if a signal called the start off. */
    private Optional<Node> start() {
        try {
            started.complete(Optional.of(Node.start(options)));
        } catch (StartFailure e) {
            log().debug("start failed", e);
            if (!ending) {
                logging.stop();
                throw e;
            }
        } finally {
            started.complete(Optional.empty());
        }
        return started.join();
    }

    private void logToFile(BrokerSettings settings) {
        long fileBytes = settings.getLong("ottla.log.file.bytes");
        if (fileBytes == 0) {
            return;
        }
        Path dir = settings.findString("ottla.log.dir")
                .map(Path::of)
                .orElse(options.dataDir().resolve("logs"));
        try {
            Files.createDirectories(dir);
            logging.alsoTo(dir, fileBytes);
        } catch (IOException e) {
            log().warn("no log file in {}: {}; the log goes to standard error alone", dir, e.toString());
        }
    }

    private int untilTerminated(Node node) {
        try {
            node.whenTerminated().toCompletableFuture().join();
        } catch (CompletionException e) {
            log().error("the node stopped unexpectedly", e.getCause());
        }
        exitCode = ending ? 0 : 1;
        return 1;
    }

    /** Ends the process at once afterwards: an exit code of 0 tells a service manager that nothing is amiss. */
    private void end(Thread starter) {
        if (started.isDone() && started.join().isEmpty()) {
            return; // The process exits with the code of its failed start.
        }
        synchronized (this) {
            ending = true;
        }
        if (!started.isDone()) {
            starter.interrupt();
        }
        try {
            started.join().ifPresent(Node::close);
            log().info("stopped");
        } catch (RuntimeException e) {
            log().error("the node did not stop cleanly; it will recover its logs at the next start", e);
            exitCode = 1;
        }
        logging.stop();
        Runtime.getRuntime().halt(exitCode);
    }

    private static Logger log() {
        return LoggerFactory.getLogger(NodeProcess.class);
    }
}
