package io.ottla.streams.runtime.thread;

import io.ottla.streams.runtime.ClientsVersion;
import io.ottla.streams.runtime.IgnoredSettings;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.Interval;
import io.ottla.streams.runtime.Scheduler;
import io.ottla.streams.runtime.Settings;
import io.ottla.streams.runtime.Worker;
import io.ottla.streams.runtime.earlier.EarlierRuns;
import io.ottla.streams.runtime.earlier.WindowedKeys;
import io.ottla.streams.runtime.group.Membership;
import io.ottla.streams.runtime.group.ProtocolChoice;
import io.ottla.streams.runtime.restore.LocalState;
import io.ottla.streams.runtime.restore.StateDirectory;
import io.ottla.streams.runtime.topics.ChangelogRetention;
import io.ottla.streams.task.Placement;
import io.ottla.streams.topology.NodeSpec;
import io.ottla.streams.topology.ProcessorSpec;
import io.ottla.streams.topology.Subtopology;
import io.ottla.streams.topology.TopologyPlan;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.streams.KafkaClientSupplier;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler;
import org.apache.kafka.streams.errors.TopologyException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts, replaces and stops the threads of an instance, and derives its state from theirs. */
public final class Supervisor {
    private static final Logger LOG = LoggerFactory.getLogger(Supervisor.class);

    /** How long the threads of an instance stay out of the group after its version was refused. */
    private static final long REFUSED_PAUSE_MS = 30_000;

    private final Instance app;
    private final LocalState localState;
    private final EarlierRuns earlierRuns;
    private final ChangelogRetention retention;
    private final Backlogs backlogs = new Backlogs();
    private final Lifecycle lifecycle;
    private final List<StreamThread> threads = new CopyOnWriteArrayList<>();
    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicInteger restarts = new AtomicInteger();
    private @Nullable GlobalThread global;
    private volatile String lastError = "";
    private volatile boolean globalStateDamaged;
    private @Nullable Interval pause;
    private volatile StreamsUncaughtExceptionHandler handler =
            error -> StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse.SHUTDOWN_CLIENT;

    private Supervisor(
            Instance app, LocalState localState, EarlierRuns earlierRuns, KafkaStreams.StateListener listener) {
        this.app = app;
        this.localState = localState;
        this.earlierRuns = earlierRuns;
        retention = new ChangelogRetention(app);
        lifecycle = new Lifecycle(listener);
    }

    /** Locks the state folder and creates the clients and threads of an instance. Nothing runs until {@link #start}. */
    public static Supervisor create(
            Topology topology,
            StreamsConfig config,
            KafkaClientSupplier clients,
            Time time,
            Scheduler scheduler,
            KafkaStreams.StateListener listener) {
        ClientsVersion.require(Supervisor.class.getClassLoader());
        TopologyPlan plan = TopologyPlan.of(topology, config);
        if (plan.subtopologies().isEmpty() && plan.global() == null) {
            throw new TopologyException("it reads no topic; add a source or a global table");
        }
        trySuppliers(plan);
        Optional<Placement> placement = WindowedKeys.configured(config);
        boolean persistent = Stream.concat(plan.subtopologies().stream(), Stream.ofNullable(plan.global()))
                .flatMap(part -> part.stores().values().stream())
                .anyMatch(store -> store.build().persistent());
        StateDirectory directory = new StateDirectory(Settings.of(config, plan).stateDir(), persistent);
        Instance app;
        try {
            long maxAgeMs = config.getLong(StreamsConfig.STATE_CLEANUP_DIR_MAX_AGE_MS_CONFIG);
            if (maxAgeMs > 0) {
                directory.deleteOlderThan(time.milliseconds() - maxAgeMs);
            }
            app = new Instance(config, plan, clients, time, scheduler, directory.processId());
        } catch (RuntimeException e) {
            directory.close();
            throw e;
        }
        placement.ifPresent(app::setPlacement);
        Supervisor supervisor =
                new Supervisor(app, new LocalState(directory), new EarlierRuns(app, directory), listener);
        try {
            supervisor.createThreads(topology.describe().toString());
        } catch (RuntimeException e) {
            supervisor.releaseAll();
            throw e;
        }
        return supervisor;
    }

    /** As in Kafka Streams, a supplier that fails does so in the constructor. The processors are discarded without a start. */
    private static void trySuppliers(TopologyPlan plan) {
        for (Subtopology part : plan.subtopologies()) {
            for (NodeSpec node : part.nodes()) {
                if (node instanceof ProcessorSpec processor) {
                    var _ = processor.supplier().get();
                }
            }
        }
    }

    private void createThreads(String description) {
        app.setStreamsGroup(ProtocolChoice.streamsGroup(
                app.config(), app.plan(), app.brokers().admin()));
        IgnoredSettings.warn(app.config(), app.streamsGroup());
        InstanceMetrics.register(app, this, description);
        global = app.plan().global() == null ? null : new GlobalThread(app, localState, this);
        while (!app.plan().subtopologies().isEmpty()
                && threads.size() < app.settings().threads()) {
            newThread();
        }
    }

    /** What the threads share. */
    public Instance instance() {
        return app;
    }

    /** The tasks and stores of all threads. */
    public LocalState localState() {
        return localState;
    }

    /** The state that the application sees. */
    public KafkaStreams.State state() {
        return lifecycle.state();
    }

    /** Sets who decides what follows the failure of a thread. */
    public void onFailure(StreamsUncaughtExceptionHandler value) {
        handler = value;
    }

    /** How often a thread was replaced or resumed from its last commit. */
    public int restarts() {
        return restarts.get();
    }

    /** The last failure in one line, or an empty text. */
    public String lastError() {
        return lastError;
    }

    int failures() {
        return failures.get();
    }

    EarlierRuns earlierRuns() {
        return earlierRuns;
    }

    ChangelogRetention retention() {
        return retention;
    }

    Backlogs backlogs() {
        return backlogs;
    }

    List<StreamThread> threads() {
        return threads;
    }

    Optional<GlobalThread> global() {
        return Optional.ofNullable(global);
    }

    List<StreamThread> working() {
        return threads.stream().filter(thread -> !thread.stopping()).toList();
    }

    private StreamThread newThread() {
        int index = IntStream.iterate(1, i -> i + 1)
                .filter(i -> threads.stream().noneMatch(other -> other.index() == i))
                .findFirst()
                .orElseThrow();
        StreamThread thread = new StreamThread(app, localState, this, index);
        threads.add(thread);
        divideMemory();
        return thread;
    }

    private void divideMemory() {
        List<StreamThread> working = working();
        working.forEach(thread -> thread.shareMemoryWith(working.size()));
    }

    /** Blocks until the global stores are loaded. */
    public void start() {
        synchronized (this) {
            if (state() != KafkaStreams.State.CREATED) {
                throw new IllegalStateException("The client is " + state() + " and can be started only once");
            }
            app.parts().forEach(part -> part.stores().values().forEach(localState.directory()::refuseDowngrade));
            lifecycle.move(KafkaStreams.State.REBALANCING);
            global().ifPresent(Worker::begin);
        }
        lifecycle.notifyListener();
        global().ifPresent(GlobalThread::awaitLoaded);
        synchronized (this) {
            if (state().isRunningOrRebalancing()) {
                threads.forEach(Worker::begin);
            }
        }
        refresh();
    }

    /** Returns the new thread's name, or nothing unless the instance runs. */
    public synchronized Optional<String> addThread() {
        if (!state().isRunningOrRebalancing()
                || app.plan().subtopologies().isEmpty()
                || threads.stream().anyMatch(other -> !other.hasBegun())) {
            return Optional.empty();
        }
        StreamThread thread = newThread();
        thread.begin();
        return Optional.of(thread.getName());
    }

    /** Stops one thread, and the caller's own only if it is the last. The thread goes on stopping after a time-out. */
    public Optional<String> removeThread(long timeoutMs) {
        Thread caller = Thread.currentThread();
        StreamThread thread;
        synchronized (this) {
            List<StreamThread> working = working();
            if (!state().isRunningOrRebalancing() || working.isEmpty()) {
                return Optional.empty();
            }
            thread = working.stream()
                    .filter(other -> !isOwn(other, caller))
                    .reduce((first, last) -> last)
                    .orElse(working.get(0));
            thread.requestStop(GroupMembershipOperation.LEAVE_GROUP);
        }
        if (!isOwn(thread, caller)) {
            if (timeoutMs > 0) {
                join(thread, timeoutMs);
            }
            if (timeoutMs <= 0 || thread.isAlive()) {
                throw new TimeoutException(thread.getName() + " is still stopping after " + timeoutMs + " ms");
            }
        }
        return Optional.of(thread.getName());
    }

    /** Whether the stream thread cannot end while the caller waits. */
    private static boolean isOwn(StreamThread thread, Thread caller) {
        return caller.equals(thread) || caller.equals(thread.restorer());
    }

    void ended(StreamThread thread) {
        threads.remove(thread);
        divideMemory();
        refresh();
    }

    void refresh() {
        synchronized (this) {
            boolean running = working().stream().allMatch(thread -> thread.phase() == StreamThread.Phase.RUNNING);
            lifecycle.move(running ? KafkaStreams.State.RUNNING : KafkaStreams.State.REBALANCING);
        }
        lifecycle.notifyListener();
    }

    void restarted(Throwable error) {
        remember(error);
        restarts.incrementAndGet();
    }

    /** A handler may replace the refused threads. Each new one would take tasks from the other instances, and fail. */
    synchronized void refused() {
        pause = new Interval(app.time(), REFUSED_PAUSE_MS);
    }

    synchronized boolean mayJoin() {
        if (pause != null && pause.due()) {
            pause = null;
        }
        return pause == null;
    }

    void globalStateDamaged() {
        globalStateDamaged = true;
    }

    private void remember(Throwable error) {
        String message = Objects.toString(error.getMessage(), error.toString());
        Throwable cause = error.getCause();
        lastError = (cause == null || message.contains(cause.toString()) ? message : message + ": " + cause)
                .replace('\n', ' ');
    }

    /** Asks the handler, on the thread that failed. */
    void failed(Throwable error, boolean replaceable, Runnable announceShutdown) {
        failures.incrementAndGet();
        remember(error);
        LOG.error("{} failed: {}", Thread.currentThread().getName(), error.getMessage(), error);
        boolean replaced = false;
        boolean allStop = error instanceof Membership.ApplicationShutdown;
        try {
            if (allStop) {
                return;
            }
            switch (handler.handle(
                    error instanceof StreamsException || error instanceof Error
                            ? error
                            : new StreamsException(error))) {
                case REPLACE_THREAD -> replaced = replaceable && addThread().isPresent();
                case SHUTDOWN_APPLICATION -> {
                    allStop = true;
                    announceShutdown.run();
                }
                case SHUTDOWN_CLIENT -> {}
            }
        } finally {
            if (replaced) {
                restarts.incrementAndGet();
            } else {
                // On Kafka's brokers the request to stop lasts until the streams group is empty, so static members
                // leave too.
                shutDown(
                        KafkaStreams.State.PENDING_ERROR,
                        KafkaStreams.State.ERROR,
                        allStop && app.streamsGroup() ? GroupMembershipOperation.LEAVE_GROUP : null);
            }
        }
    }

    /** Returns whether everything has stopped. A call from an own thread or the state listener does not wait. */
    public boolean close(long timeoutMs, @Nullable GroupMembershipOperation membership) {
        shutDown(KafkaStreams.State.PENDING_SHUTDOWN, KafkaStreams.State.NOT_RUNNING, membership);
        Thread caller = Thread.currentThread();
        if (lifecycle.calledFromListener()
                || caller.equals(global)
                || threads.stream().anyMatch(thread -> isOwn(thread, caller))) {
            return state().hasCompletedShutdown();
        }
        try {
            return lifecycle.awaitEnd(timeoutMs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void shutDown(
            KafkaStreams.State pending, KafkaStreams.State done, @Nullable GroupMembershipOperation membership) {
        synchronized (this) {
            if (!lifecycle.move(pending)) {
                return;
            }
        }
        threads.forEach(thread -> thread.requestStop(membership));
        new Worker(app.scheduler(), app.clientId() + "-CloseThread") {
            @Override
            public boolean step() {
                try {
                    releaseAll();
                } finally {
                    lifecycle.end(done);
                }
                return false;
            }
        }.begin();
        lifecycle.notifyListener();
    }

    /** The global stores close last, because stream threads read them until they end. */
    private void releaseAll() {
        for (StreamThread thread : threads) {
            if (!thread.hasBegun()) {
                thread.closeClients();
            }
            join(thread, 0);
        }
        threads.clear();
        if (global != null) {
            global.requestStop();
            join(global, 0);
            global.release(globalStateDamaged);
        }
        localState.directory().close();
        app.close();
    }

    private void join(Worker thread, long timeoutMs) {
        try {
            app.scheduler().join(thread, timeoutMs);
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
    }
}
