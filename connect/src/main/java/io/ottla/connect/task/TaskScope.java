package io.ottla.connect.task;

import static java.util.Objects.requireNonNull;

import io.ottla.connect.definition.ConnectorDefinition;
import io.ottla.connect.definition.HostSettings;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.metrics.PluginMetrics;

/** What the parts of one running task share. Its state belongs to the task's thread. */
public final class TaskScope {
    private static final int REMEMBERED_TOPICS = 100_000;
    private static final long LEASE_POLL_NANOS = 20_000_000;
    private final TaskSpec spec;
    private final ConnectorDefinition connector;
    private final RunControl control;
    private final TaskMemory memory;
    private final TaskMeter meter;
    private final TaskListener listener;
    private final Set<String> topics = new HashSet<>();
    private Announced announced = Announced.NOTHING;
    private long checkedMs;
    private long trustedFromMs = PluginTimer.nowMs();

    private enum Announced {
        NOTHING,
        RUNNING,
        PAUSED
    }
    /** The scope of a task that is about to start. */
    public TaskScope(
            TaskSpec spec,
            ConnectorDefinition connector,
            RunControl control,
            TaskMemory memory,
            TaskListener listener) {
        this.spec = spec;
        this.connector = connector;
        this.control = control;
        this.memory = memory;
        meter = memory.meter();
        this.listener = listener;
        if (control.isRetry()) {
            distrustRest();
        }
    }

    /** The task. */
    public TaskSpec spec() {
        return spec;
    }
    /** The task's connector. */
    public ConnectorDefinition connector() {
        return connector;
    }
    /** The requests and resources of the run. */
    public RunControl control() {
        return control;
    }
    /** The measurements. */
    public TaskMeter meter() {
        return meter;
    }
    /** What the task keeps from run to run. */
    public TaskMemory memory() {
        return memory;
    }

    /** The task's progress. */
    public Pulse pulse() {
        return meter.pulse();
    }

    /** The plugin has met an error. Until its next try it may look idle, as Debezium does while its database is down. */
    public void distrustRest() {
        trustedFromMs = PluginTimer.nowMs() + connector.stallMs() / 2;
    }

    /** Whether having nothing to do counts as progress. It does so only while the last error is half a stall limit ago. */
    public boolean mayRest() {
        return PluginTimer.nowMs() >= trustedFromMs;
    }

    /** The timer of plugin calls. */
    public PluginTimer timer() {
        return control.timer();
    }
    /** The worker's settings. */
    public HostSettings worker() {
        return connector.environment().settings();
    }
    /** The task's settings with the current secrets. */
    public Map<String, String> taskConfig() {
        return connector.taskConfig(spec.taskConfig());
    }
    /** A new object of the task's class. */
    public <T> T newTask(Class<T> type) {
        String className =
                requireNonNull(spec.taskConfig().get("task.class"), "the task's configuration has no task.class");
        return timer().call(
                        "load",
                        () -> connector
                                .environment()
                                .plugins()
                                .create(connector.plugin(), className, type)
                                .instance());
    }
    /** A producer that is closed with the task. */
    public Producer<byte[], byte[]> newProducer(Map<String, String> settings) {
        return control.ownProducer(connector.environment().clients().producer(settings));
    }
    /** A place for a plugin's own metrics, tagged with the task and these tags. */
    public PluginMetrics pluginMetrics(Map<String, String> tags) {
        Map<String, String> all = new HashMap<>(tags);
        all.put("connector", spec.connector());
        all.put("task", Integer.toString(spec.task()));
        return control.pluginMetrics(all);
    }
    /** Tells the listener if the state has changed, and returns the argument. */
    public boolean announce(boolean paused) {
        long now = PluginTimer.nowMs();
        if (announced == Announced.PAUSED) {
            meter.add(TaskMeter.Measure.PAUSED_MS, now - checkedMs);
        }
        checkedMs = now;
        if (paused) {
            pulse().step();
            pulse().commitStep();
        }
        Announced state = paused ? Announced.PAUSED : Announced.RUNNING;
        if (state != announced && !control.isAbandoned()) {
            announced = state;
            if (paused) {
                listener.paused();
            } else {
                listener.running();
            }
        }
        return paused;
    }
    /** Waits until the task may write, also during a stop. Returns false if it was abandoned. For any thread. */
    public boolean awaitLease() {
        if (lacksLease()) {
            pulse().beginLeaseWait();
            try {
                do {
                    LockSupport.parkNanos(LEASE_POLL_NANOS);
                } while (lacksLease());
            } finally {
                pulse().endLeaseWait();
            }
        }
        return !control.isAbandoned();
    }

    private boolean lacksLease() {
        return !control.isAbandoned() && !listener.hasLease();
    }

    /** Waits until the task may write, and ends the run if it was abandoned. */
    public void requireLease() {
        if (!awaitLease()) {
            throw new RunControl.Stopped();
        }
    }

    /** Tracks a topic (KIP-558), and returns whether it is new to this run. */
    public boolean useTopic(String topic) {
        if (topics.contains(topic)) {
            return false;
        }
        if (topics.size() == REMEMBERED_TOPICS) {
            topics.clear();
        }
        topics.add(topic);
        if (!control.isAbandoned()) {
            listener.topicUsed(topic);
        }
        return true;
    }
    /** See {@link TaskListener#confirmOwnership}. */
    public boolean confirmOwnership() {
        return !control.isStopping() && listener.confirmOwnership();
    }
}
