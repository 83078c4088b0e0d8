package io.ottla.streams.simulation;

import io.ottla.streams.runtime.Scheduler;
import io.ottla.streams.runtime.Worker;
import io.ottla.streams.runtime.restore.LocalTask;
import io.ottla.streams.runtime.restore.RestoreThread;
import io.ottla.streams.runtime.thread.Supervisor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler;
import org.jspecify.annotations.Nullable;

/** One run of an instance: the engine's real threads, which take their steps when the simulation says so. */
final class SimulatedProcess implements Scheduler {
    /** Unwinds the threads of a process that has died. */
    private static final class Killed extends Error {
        Killed() {
            super("killed", null, false, false);
        }
    }

    private final List<Worker> workers = new ArrayList<>();
    private final Set<Worker> stepping = new HashSet<>();
    private final SimulatedCluster cluster;
    private final Path folder;
    final SimulatedApplication.Version version;
    final int threads;
    final Supervisor engine;
    final Map<Object, SimulatedStreamsMember> streamsMembers = new IdentityHashMap<>();
    SimulatedConsumer globalReader;
    private int callsUntilDeath = Integer.MAX_VALUE;
    private boolean dead;
    private long frozenUntilMs;

    /** How many heartbeats of each member were answered: one in each round, unless the process or the brokers were away. */
    long heartbeats;

    /** What has ended a thread, if anything has. */
    @Nullable
    Throwable failure;

    SimulatedProcess(
            SimulatedCluster cluster,
            SimulatedApplication.Version version,
            Map<String, Object> settings,
            Topology topology) {
        this.cluster = cluster;
        this.version = version;
        folder = Path.of((String) settings.get("state.dir"));
        threads = (Integer) settings.get("num.stream.threads");
        engine = Supervisor.create(
                topology,
                new StreamsConfig(settings),
                new SimulatedClients(cluster.log, cluster.group, cluster.random, this),
                cluster.clock,
                this,
                (next, old) -> {});
        engine.onFailure(error -> {
            if (error.getCause() instanceof SimulatedApplication.Fatal) {
                return StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.SHUTDOWN_APPLICATION;
            }
            failure = dead ? failure : error;
            return StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
    }

    /** Returns once the global stores are loaded, or the process has died meanwhile. */
    void start() {
        try {
            engine.start();
        } catch (StreamsException e) {
            if (!dead) {
                throw e;
            }
        }
    }

    @Override
    public void start(Worker worker) {
        workers.add(worker);
        while (worker.getName().endsWith("GlobalStreamThread")
                && workers.contains(worker)
                && engine.localState().globalStores().isEmpty()) {
            step(worker);
        }
    }

    @Override
    public void join(Worker worker, long timeoutMs) {
        while (workers.contains(worker)) {
            step(worker);
            if (!dead && workers.contains(worker) && !(worker instanceof RestoreThread)) {
                cluster.round();
            }
        }
    }

    @Override
    public void await(Worker worker, CompletableFuture<?> done) {
        while (!done.isDone()) {
            step(worker);
        }
    }

    @Override
    public @Nullable Runnable awaitCommand(BlockingQueue<Runnable> commands) {
        return commands.poll();
    }

    /** A worker that waits inside a step takes no other. */
    private void step(Worker worker) {
        if (workers.contains(worker) && stepping.add(worker)) {
            boolean more = false;
            try {
                more = worker.step();
            } catch (Killed whileFailing) {
                // Its process has died, so nobody sees how the thread ends.
            } finally {
                stepping.remove(worker);
                if (!more) {
                    workers.remove(worker);
                }
            }
        }
    }

    /** Only the thread whose name has this ending takes a step. */
    void step(String name) {
        List.copyOf(workers).stream()
                .filter(worker -> worker.getName().endsWith(name))
                .forEach(this::step);
    }

    /** Most threads take a step, in any order. */
    void round() {
        heartbeats += isAwake() && !cluster.log.absent ? 1 : 0;
        List<Worker> order = new ArrayList<>(workers);
        Collections.shuffle(order, cluster.random);
        for (Worker worker : order) {
            if (isAwake() && cluster.random.nextInt(8) > 0) {
                step(worker);
            }
        }
    }

    boolean isAwake() {
        return !dead && cluster.clock.milliseconds() >= frozenUntilMs;
    }

    boolean isDead() {
        return dead;
    }

    boolean hasEnded() {
        return workers.isEmpty();
    }

    void freeze(long ms) {
        frozenUntilMs = cluster.clock.milliseconds() + ms;
    }

    void dieAfter(int calls) {
        callsUntilDeath = calls;
    }

    /** The files are copied at the moment of death, because the threads still close their stores. */
    void mayDie() {
        if (!dead && --callsUntilDeath < 0) {
            dead = true;
            copy(folder, remains());
        }
        if (dead) {
            throw new Killed();
        }
    }

    private Path remains() {
        return folder.resolveSibling(folder.getFileName() + ".killed");
    }

    /** Frees what the threads of a dead process hold, and leaves the files as its death left them. */
    void bury() {
        release();
        try {
            Utils.delete(folder.toFile());
            if (Files.exists(remains())) {
                Files.move(remains(), folder);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Ends the threads without a word to the brokers. */
    void release() {
        dead = true;
        engine.close(0, null);
        while (!hasEnded()) {
            List.copyOf(workers).forEach(this::step);
        }
    }

    private static void copy(Path from, Path to) {
        if (Files.exists(from)) {
            try (Stream<Path> files = Files.walk(from)) {
                for (Path file : files.toList()) {
                    Files.copy(file, to.resolve(from.relativize(file)));
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    List<LocalTask> runningTasks() {
        return engine.localState().tasks().stream()
                .filter(task -> task.phase() == LocalTask.Phase.RUNNING)
                .toList();
    }

    /** The sum of a metric over the threads. */
    double metric(String name) {
        return engine.instance().metrics().metrics().values().stream()
                .filter(metric -> metric.metricName().name().equals(name))
                .mapToDouble(metric -> ((Number) metric.metricValue()).doubleValue())
                .sum();
    }

    @Override
    public String toString() {
        return folder.getFileName() + " (" + version + ", " + threads + " threads, " + engine.state() + ") "
                + engine.localState().tasks().stream()
                        .map(task -> task.id() + " " + task.phase())
                        .toList() + " " + engine.lastError();
    }
}
