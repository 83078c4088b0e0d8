package io.ottla.connect.worker;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.ConfigFactory;
import io.ottla.connect.ipc.Message;
import io.ottla.connect.state.Assignment;
import io.ottla.connect.state.Leases;
import io.ottla.connect.state.Unit;
import io.ottla.parts.worker.Pipe;
import io.ottla.parts.worker.PipeMessage;
import io.ottla.parts.worker.Threads;
import java.net.URLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** The entry point of a worker process. It exits when its standard input closes, so it ends with its node. */
public final class WorkerMain {
    private static final long EXIT_MARGIN_MS = 1_000;

    private final Pipe node;
    private final Leases leases = new Leases();
    private final NodeSilence silence = new NodeSilence();
    private final Set<Unit> crashed = ConcurrentHashMap.newKeySet();
    private final Map<Unit, Message.Runs> earlierRuns = new ConcurrentHashMap<>();
    private volatile @Nullable Started started;
    private boolean stopRequested;

    private record Started(
            PluginHost host, ActorSystem<Supervisor.Command> system, Invocations invocations, long stopTimeoutMs) {
        void stop() {
            system.tell(new Supervisor.Shutdown());
            system.getWhenTerminated()
                    .thenApplyAsync(done -> true, Runnable::run)
                    .toCompletableFuture()
                    .completeOnTimeout(false, stopTimeoutMs + EXIT_MARGIN_MS, TimeUnit.MILLISECONDS)
                    .join();
        }
    }

    private WorkerMain(Pipe node) {
        this.node = node;
    }

    /** Serves the node on standard input and output. Takes no arguments. */
    public static void main(String[] arguments) {
        // The cache would serve the resources of a plugin's jar that has been replaced.
        URLConnection.setDefaultUseCaches("jar", false);
        Pipe node = Pipe.toNode();
        MemoryGuard memory = new MemoryGuard(node);
        Thread.setDefaultUncaughtExceptionHandler(memory);
        memory.watchLog();
        Threads.daemon("connect-heap", memory::watchHeap).start();
        WorkerMain worker = new WorkerMain(node);
        int exitCode = 1;
        try {
            node.read(message -> worker.receive(message, memory));
            // After a crash of the node, a slow stop would overlap with the successors, and sinks would leave their
            // groups.
            if (worker.stopRequested) {
                Optional.ofNullable(worker.started).ifPresent(Started::stop);
            }
            exitCode = 0;
        } catch (RuntimeException | Error failure) {
            memory.uncaughtException(Thread.currentThread(), failure);
        } finally {
            // Threads and shutdown hooks of plugins must not keep the process alive.
            Runtime.getRuntime().halt(exitCode);
        }
    }

    private void receive(PipeMessage message, MemoryGuard memory) {
        silence.heard();
        if (message instanceof Message.Start settings) {
            try {
                started = start(settings, memory);
            } catch (RuntimeException | LinkageError e) {
                node.write(Pipe.encode(new PipeMessage.StartFailed(e.toString())));
                throw e;
            }
        } else if (message instanceof Message.Crashed previous) {
            crashed.addAll(previous.units());
            previous.runs().forEach(runs -> earlierRuns.put(runs.unit(), runs));
        } else if (message instanceof PipeMessage.Stop) {
            stopRequested = true;
            silence.runs(List.of());
            leases.keepUntilExit(Threads.nowMs());
        } else if (started != null && message instanceof Message.Lease lease) {
            leases.renew(Threads.nowMs() + lease.durationMs(), lease.lost());
            started.system().tell(new Supervisor.Abandon(lease.lost()));
        } else if (started != null && message instanceof Message.CheckSecrets check) {
            started.system().tell(new Supervisor.CheckSecrets(check.connector()));
        } else if (started != null && message instanceof Message.Invoke request) {
            started.invocations().submit(request);
        } else if (started != null && message instanceof Message.Assign assign) {
            started.host().keep(assign.pluginFolders());
            started.system().tell(new Supervisor.Assign(assign.assignments()));
            silence.runs(assign.assignments().stream().map(Assignment::unit).toList());
            assign.logLevels().forEach(WorkerMain::setLevel);
        }
    }

    private Started start(Message.Start settings, MemoryGuard memory) {
        PluginHost host = new PluginHost(settings.properties());
        // Every later thread inherits it.
        Thread.currentThread().setContextClassLoader(host.loader());
        Threads.daemon("connect-beans", () -> PluginBeans.report(node)).start();
        ActorSystem<Supervisor.Command> system = ActorSystem.create(
                Supervisor.create(new UnitActor.Environment(
                        settings,
                        new PluginRunFactory(host, node, memory, leases, crashed),
                        this::send,
                        earlierRuns,
                        Duration.ofSeconds(Message.Released.SINK_WAIT_SECONDS),
                        this::exitForBlockedSink)),
                "connect",
                ConfigFactory.load("connect-worker"));
        Started worker = new Started(host, system, new Invocations(host, node), settings.stopTimeoutMs());
        // Ctrl-C reaches this process together with the node. Tasks still commit their offsets.
        Runtime.getRuntime().addShutdownHook(Threads.daemon("connect-shutdown", worker::stop));
        Threads.daemon("connect-silence", () -> exitAfterSilence(worker)).start();
        return worker;
    }

    private void exitAfterSilence(Started worker) {
        List<Unit> lost = List.of();
        while (lost.isEmpty()) {
            Threads.pause(1_000);
            lost = silence.tick();
        }
        worker.system().tell(new Supervisor.Abandon(lost));
        worker.stop();
        Runtime.getRuntime().halt(Message.Lease.SILENCE_EXIT_CODE);
    }

    /** Only the end of the process ends a thread that ignores its interrupt. The other tasks commit first. */
    private void exitForBlockedSink() {
        Threads.daemon("connect-exit", () -> {
                    Optional.ofNullable(started).ifPresent(Started::stop);
                    Runtime.getRuntime().halt(Message.Released.BLOCKED_EXIT_CODE);
                })
                .start();
    }

    private void send(Message message) {
        if (message instanceof Message.Released released) {
            leases.release(released.unit());
        }
        node.send(message);
    }

    private static void setLevel(String name, String level) {
        if (LoggerFactory.getLogger(name) instanceof ch.qos.logback.classic.Logger logger) {
            logger.setLevel(ch.qos.logback.classic.Level.toLevel(level, ch.qos.logback.classic.Level.ERROR));
        }
    }
}
