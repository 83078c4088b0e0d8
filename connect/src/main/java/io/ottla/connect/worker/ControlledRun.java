package io.ottla.connect.worker;

import io.ottla.connect.definition.ConnectorDefinition;
import io.ottla.connect.definition.PluginEnvironment;
import io.ottla.connect.plugin.Loaded;
import io.ottla.connect.plugin.PluginInfo;
import io.ottla.connect.task.PluginTimer;
import io.ottla.connect.task.RunControl;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.metrics.internals.PluginMetricsImpl;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Carries requests from other threads to the thread that runs a plugin, and closes what the run has opened. */
abstract class ControlledRun implements Run, RunControl {
    private final PluginTimer timer = new PluginTimer();
    private final Supplier<ConnectorDefinition> definition;
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();
    private final List<Runnable> cutOffs = new CopyOnWriteArrayList<>();
    private final Queue<Runnable> stopActions = new ConcurrentLinkedQueue<>();
    private final Metrics metrics = new Metrics();
    private volatile boolean paused;
    private volatile boolean retry;
    private volatile boolean stopping;
    private volatile boolean abandoned;
    private volatile String version = PluginInfo.NO_VERSION;
    private @Nullable Thread thread;
    private boolean woken;
    private boolean closing;

    /** The definition is resolved on the run's thread, because config providers may block. */
    protected ControlledRun(Supplier<ConnectorDefinition> definition) {
        this.definition = definition;
    }
    /** Does the work, with the plugin's class loader as the context loader. */
    protected abstract void execute(ConnectorDefinition connector);

    @Override
    public final void run() {
        attach(Thread.currentThread());
        try {
            if (!stopping) {
                ConnectorDefinition connector = timer.call("load", definition);
                version = connector.plugin().version();
                new Loaded<>(connector, connector.environment().plugins().loader(connector.plugin()))
                        .run(this::executeAndClose);
            }
        } finally {
            attach(null);
        }
    }

    private void executeAndClose(ConnectorDefinition connector) {
        try {
            PluginEnvironment.publish(own(metrics));
            execute(connector);
        } catch (Stopped e) {
            LoggerFactory.getLogger(ControlledRun.class).debug("{} stopped during a retry", connector);
        } catch (LinkageError e) {
            throw connector.environment().plugins().broken(connector.plugin(), e);
        } finally {
            synchronized (this) {
                closing = true;
            }
            while (!resources.isEmpty()) {
                // A pending interrupt would make the next client skip its cleanup.
                var _ = Thread.interrupted();
                Utils.closeQuietly(resources.pop(), "a resource of connector " + connector);
            }
        }
    }

    private synchronized void attach(@Nullable Thread owner) {
        thread = owner;
    }

    @Override
    public final <T extends AutoCloseable> T own(T resource) {
        resources.push(resource);
        return resource;
    }

    @Override
    public final void atEnd(Runnable action) {
        resources.push(action::run);
    }

    @Override
    public final void onStop(Runnable action) {
        stopActions.add(action);
    }

    @Override
    public final Producer<byte[], byte[]> ownProducer(Producer<byte[], byte[]> producer) {
        Runnable close = () -> producer.close(Duration.ZERO);
        atEnd(close);
        cutOffs.add(close);
        if (abandoned) {
            throw new Stopped();
        }
        return producer;
    }

    @Override
    public final PluginMetricsImpl pluginMetrics(Map<String, String> tags) {
        return new PluginMetricsImpl(metrics, new TreeMap<>(tags));
    }

    @Override
    public final void pause() {
        paused = true;
        wake();
    }

    @Override
    public final void resume() {
        paused = false;
        wake();
    }

    @Override
    public final void stop() {
        stopping = true;
        wake();
        for (Runnable action = stopActions.poll(); action != null; action = stopActions.poll()) {
            action.run();
        }
    }

    @Override
    public final synchronized void abandon() {
        if (abandoned) {
            return;
        }
        abandoned = true;
        stop();
        if (thread != null) {
            // An interrupted stop() may skip its cleanup, as in Debezium.
            if (!closing && !thread.equals(Thread.currentThread())) {
                thread.interrupt();
            }
            // Closing a producer waits for its thread, which may be blocked in the plugin's commitRecord.
            Thread closer = new Thread(() -> cutOffs.forEach(Runnable::run), thread.getName() + "-close");
            closer.setDaemon(true);
            closer.start();
        }
    }

    @Override
    public final String version() {
        return version;
    }
    /** Ends the current or the next {@link #await}. */
    protected final synchronized void wake() {
        woken = true;
        notifyAll();
    }

    @Override
    public final synchronized void await(long millis) {
        long began = PluginTimer.nowMs();
        try {
            for (long left = millis; left > 0 && !woken && !stopping; left = millis - (PluginTimer.nowMs() - began)) {
                wait(left);
            }
        } catch (InterruptedException e) {
            throw new InterruptException(e);
        }
        woken = false;
    }
    /** Notes that an earlier run has failed. Call it before {@link #run}. */
    public final void markRetry() {
        retry = true;
    }

    @Override
    public final boolean isRetry() {
        return retry;
    }

    @Override
    public final boolean isPaused() {
        return paused;
    }

    @Override
    public final boolean isStopping() {
        return stopping;
    }

    @Override
    public final boolean isAbandoned() {
        return abandoned;
    }

    @Override
    public final PluginTimer timer() {
        return timer;
    }
}
