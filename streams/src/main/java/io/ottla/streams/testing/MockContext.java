package io.ottla.streams.testing;

import io.ottla.streams.store.CacheBudget;
import io.ottla.streams.task.BaseContext;
import io.ottla.streams.task.TaskContext;
import io.ottla.streams.topology.Subtopology;
import java.io.File;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.processor.CommitCallback;
import org.apache.kafka.streams.processor.StateRestoreCallback;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.internals.RecordCollector;
import org.jspecify.annotations.Nullable;

/** The part that both mock processor contexts share: clocks that the test sets, stores, and commit requests. */
public abstract class MockContext extends BaseContext implements RecordCollector.Supplier {
    private final Map<String, StateStore> stores = new HashMap<>();
    private final LocalHost local;
    private final StreamsConfig settings;
    private @Nullable Long streamTimeMs;
    private @Nullable Long systemTimeMs;
    private boolean committed;

    protected MockContext(Properties config, TaskId id, File directory) {
        this(id, LocalHost.config(config), new LocalHost(task -> directory, new CacheBudget(0)));
    }

    private MockContext(TaskId id, StreamsConfig settings, LocalHost local) {
        super(id, settings, local);
        this.settings = settings;
        this.local = local;
        local.metricConfig.recordLevel(Sensor.RecordingLevel.DEBUG);
    }

    protected static <T> T requireSet(@Nullable T value, String setter) {
        if (value == null) {
            throw new IllegalStateException("The mock context lacks this value; call " + setter + "() first");
        }
        return value;
    }

    /** A context with which a test initializes a store. The store then registers itself here. */
    public StateStoreContext getStateStoreContext() {
        return new TaskContext(
                taskId(), new Subtopology(0, false, List.of(), Map.of(), Map.of(), Map.of()), settings, local) {
            @Override
            public void register(StateStore store, StateRestoreCallback restorer, @Nullable CommitCallback callback) {
                addStateStore(store);
            }

            @Override
            public File stateDir() {
                return Objects.requireNonNull(
                        super.stateDir(), "A persistent store needs a folder; pass one to the mock context");
            }
        };
    }

    /** Makes an initialized store available to the processor. */
    public <S extends StateStore> void addStateStore(S store) {
        stores.put(store.name(), store);
    }

    /** The store of this name, or null. */
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"
    }) // The published signature; the caller names the type.
    public <S extends StateStore> @Nullable S getStateStore(String name) {
        return (S) stores.get(name);
    }

    /** Notes that the processor asked for a commit. */
    public void commit() {
        committed = true;
    }

    /** Whether the processor has asked for a commit since the last reset. */
    public boolean committed() {
        return committed;
    }

    /** Forgets the request for a commit. */
    public void resetCommit() {
        committed = false;
    }

    /** The stream time that the test has set. Throws IllegalStateException if it set none. */
    public long currentStreamTimeMs() {
        return requireSet(streamTimeMs, "setCurrentStreamTimeMs");
    }

    /** Sets the stream time, which never moves by itself. */
    public void setCurrentStreamTimeMs(long time) {
        streamTimeMs = time;
    }

    @Override
    public long currentSystemTimeMs() {
        return requireSet(systemTimeMs, "setCurrentSystemTimeMs");
    }

    /** Sets the wall clock, which never moves by itself. */
    public void setCurrentSystemTimeMs(long time) {
        systemTimeMs = time;
        local.now = time;
    }

    @Override
    public RecordCollector recordCollector() {
        throw new UnsupportedOperationException(
                "A mock context sends no records; turn off the store's changelog or use TopologyTestDriver");
    }
}
