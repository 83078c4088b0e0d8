package org.apache.kafka.streams;

import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.Scheduler;
import io.ottla.streams.runtime.query.HostDirectory;
import io.ottla.streams.runtime.query.HostedInstance;
import io.ottla.streams.runtime.query.Hosts;
import io.ottla.streams.runtime.query.StoreQueries;
import io.ottla.streams.runtime.thread.Supervisor;
import io.ottla.streams.runtime.thread.ThreadReports;
import io.ottla.streams.store.StoreTimes;
import io.ottla.streams.topology.TopologyPlan;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.streams.CloseOptions.GroupMembershipOperation;
import org.apache.kafka.streams.errors.StreamsNotStartedException;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler;
import org.apache.kafka.streams.processor.StandbyUpdateListener;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.apache.kafka.streams.query.StateQueryRequest;
import org.apache.kafka.streams.query.StateQueryResult;

/** One instance of a stream processing application. Instances with the same {@code application.id} share the work. */
public class KafkaStreams implements AutoCloseable {
    /** The life cycle of an instance. */
    public enum State {
        CREATED,
        REBALANCING,
        RUNNING,
        PENDING_SHUTDOWN,
        NOT_RUNNING,
        PENDING_ERROR,
        ERROR;

        public boolean hasNotStarted() {
            return this == CREATED;
        }

        public boolean isRunningOrRebalancing() {
            return this == RUNNING || this == REBALANCING;
        }

        public boolean isShuttingDown() {
            return this == PENDING_SHUTDOWN || this == PENDING_ERROR;
        }

        public boolean hasCompletedShutdown() {
            return this == NOT_RUNNING || this == ERROR;
        }

        public boolean hasStartedOrFinishedShuttingDown() {
            return isShuttingDown() || hasCompletedShutdown();
        }

        public boolean isValidTransition(State next) {
            return switch (this) {
                case CREATED -> next == REBALANCING || next == PENDING_SHUTDOWN;
                case REBALANCING -> next == RUNNING || next.isShuttingDown();
                case RUNNING -> next.isRunningOrRebalancing() || next.isShuttingDown();
                case PENDING_SHUTDOWN -> next == NOT_RUNNING;
                case PENDING_ERROR -> next == ERROR;
                case NOT_RUNNING, ERROR -> false;
            };
        }
    }

    /** Is told each change of state, in order. */
    public interface StateListener {
        void onChange(State newState, State oldState);
    }

    /** The predecessor of {@link org.apache.kafka.streams.CloseOptions}. */
    @Deprecated
    public static class CloseOptions {
        private Duration timeout = Duration.ofMillis(Long.MAX_VALUE);
        private boolean leaveGroup;

        @Deprecated
        public CloseOptions timeout(Duration timeout) {
            this.timeout = timeout;
            return this;
        }

        @Deprecated
        public CloseOptions leaveGroup(boolean leaveGroup) {
            this.leaveGroup = leaveGroup;
            return this;
        }
    }

    protected final String clientId;
    protected final StreamsConfig applicationConfigs;
    protected final Admin adminClient;
    protected volatile State state = State.CREATED;

    /** Spring Cloud Stream finds this field by its name. */
    protected final TopologyPlan topologyMetadata;

    private final Instance app;
    private final Supervisor supervisor;
    private final StoreQueries queries;
    private final HostDirectory hosts;
    private volatile StateListener listener;

    public KafkaStreams(Topology topology, Properties props) {
        this(topology, new StreamsConfig(props));
    }

    public KafkaStreams(Topology topology, Properties props, Time time) {
        this(topology, new StreamsConfig(props), time);
    }

    public KafkaStreams(Topology topology, Properties props, KafkaClientSupplier clients) {
        this(topology, props, clients, Time.SYSTEM);
    }

    public KafkaStreams(Topology topology, Properties props, KafkaClientSupplier clients, Time time) {
        this(topology, new StreamsConfig(props), clients, time);
    }

    public KafkaStreams(Topology topology, StreamsConfig config) {
        this(topology, config, Time.SYSTEM);
    }

    public KafkaStreams(Topology topology, StreamsConfig config, Time time) {
        this(topology, config, config.getKafkaClientSupplier(), time);
    }

    public KafkaStreams(Topology topology, StreamsConfig config, KafkaClientSupplier clients) {
        this(topology, config, clients, Time.SYSTEM);
    }

    private KafkaStreams(Topology topology, StreamsConfig config, KafkaClientSupplier clients, Time time) {
        supervisor = Supervisor.create(topology, config, clients, time, Scheduler.THREADS, (next, old) -> {
            state = next;
            if (listener != null) {
                listener.onChange(next, old);
            }
        });
        app = supervisor.instance();
        clientId = app.clientId();
        applicationConfigs = config;
        adminClient = app.brokers().admin();
        topologyMetadata = app.plan();
        queries = new StoreQueries(supervisor);
        hosts = new HostDirectory(app, supervisor.localState());
        Hosts.current().ifPresent(host -> host.attach(new HostedInstance(supervisor, topology.describe())));
    }

    public void setStateListener(StateListener listener) {
        requireCreated();
        this.listener = listener;
    }

    public void setUncaughtExceptionHandler(StreamsUncaughtExceptionHandler handler) {
        requireCreated();
        supervisor.onFailure(Objects.requireNonNull(handler, "handler cannot be null"));
    }

    public void setGlobalStateRestoreListener(StateRestoreListener listener) {
        requireCreated();
        supervisor.localState().listeners().setRestoreListener(listener);
    }

    public void setStandbyUpdateListener(StandbyUpdateListener listener) {
        requireCreated();
        supervisor.localState().listeners().setStandbyListener(listener);
    }

    private void requireCreated() {
        if (!state().hasNotStarted()) {
            throw new IllegalStateException("Set listeners and handlers before start(); the client is " + state());
        }
    }

    /** Starts the threads. Blocks only while global stores load. */
    public void start() {
        supervisor.start();
    }

    public State state() {
        return supervisor.state();
    }

    protected boolean isRunningOrRebalancing() {
        return state().isRunningOrRebalancing();
    }

    protected boolean hasStartedOrFinishedShuttingDown() {
        return state().hasStartedOrFinishedShuttingDown();
    }

    protected void validateIsRunningOrRebalancing() {
        if (state().hasNotStarted()) {
            throw new StreamsNotStartedException("The client has not been started; call start() first");
        }
        requireRunning();
    }

    private void requireRunning() {
        if (!isRunningOrRebalancing()) {
            throw new IllegalStateException("The client is not running; it is " + state());
        }
    }

    public Optional<String> addStreamThread() {
        return supervisor.addThread();
    }

    public Optional<String> removeStreamThread() {
        return supervisor.removeThread(Long.MAX_VALUE);
    }

    /** Throws {@code TimeoutException} if the thread has not ended in time. It ends nevertheless. */
    public Optional<String> removeStreamThread(Duration timeout) {
        boolean negative = timeout != null && timeout.isNegative();
        return supervisor.removeThread(negative ? 0 : StoreTimes.millis(timeout, "timeout"));
    }

    /** Stops processing and punctuation. Restoring and committing go on. */
    public void pause() {
        app.setPaused(true);
    }

    public void resume() {
        app.setPaused(false);
    }

    public boolean isPaused() {
        return app.isPaused();
    }

    /** Commits and stops. An instance without {@code group.instance.id} leaves its group. */
    @Override
    public void close() {
        supervisor.close(Long.MAX_VALUE, null);
    }

    public boolean close(Duration timeout) {
        return supervisor.close(StoreTimes.millis(timeout, "timeout"), null);
    }

    public boolean close(org.apache.kafka.streams.CloseOptions options) {
        Objects.requireNonNull(options, "options cannot be null");
        return supervisor.close(
                options.timeout
                        .map(timeout -> StoreTimes.millis(timeout, "timeout"))
                        .orElse(Long.MAX_VALUE),
                options.operation);
    }

    @Deprecated
    public boolean close(CloseOptions options) {
        return close(org.apache.kafka.streams.CloseOptions.timeout(options.timeout)
                .withGroupMembershipOperation(
                        options.leaveGroup
                                ? GroupMembershipOperation.LEAVE_GROUP
                                : GroupMembershipOperation.REMAIN_IN_GROUP));
    }

    /** Deletes the local state. The next start restores it from the changelogs. */
    public void cleanUp() {
        if (!state().hasNotStarted() && !state().hasCompletedShutdown()) {
            throw new IllegalStateException("Call cleanUp() before start() or after close()");
        }
        supervisor.localState().directory().deleteAll();
    }

    public <T> T store(StoreQueryParameters<T> parameters) {
        validateIsRunningOrRebalancing();
        return queries.store(parameters);
    }

    public <R> StateQueryResult<R> query(StateQueryRequest<R> request) {
        return queries.query(request);
    }

    public Map<String, Map<Integer, LagInfo>> allLocalStorePartitionLags() {
        return queries.lags(LagInfo::new);
    }

    public Collection<StreamsMetadata> metadataForAllStreamsClients() {
        validateIsRunningOrRebalancing();
        return hosts.all();
    }

    public Collection<StreamsMetadata> streamsMetadataForStore(String store) {
        Objects.requireNonNull(store, "storeName cannot be null");
        return metadataForAllStreamsClients().stream()
                .filter(host -> host.stateStoreNames().contains(store)
                        || host.standbyStateStoreNames().contains(store))
                .toList();
    }

    public <K> KeyQueryMetadata queryMetadataForKey(String store, K key, Serializer<K> serializer) {
        return queryMetadataForKey(store, key, new RecordHeaders(), serializer);
    }

    public <K> KeyQueryMetadata queryMetadataForKey(String store, K key, Headers headers, Serializer<K> serializer) {
        validateIsRunningOrRebalancing();
        requireKey(store, key);
        return hosts.locate(store, key, headers, Objects.requireNonNull(serializer, "keySerializer cannot be null"));
    }

    public <K> KeyQueryMetadata queryMetadataForKey(String store, K key, StreamPartitioner<? super K, ?> partitioner) {
        return queryMetadataForKey(store, key, new RecordHeaders(), partitioner);
    }

    public <K> KeyQueryMetadata queryMetadataForKey(
            String store, K key, Headers headers, StreamPartitioner<? super K, ?> partitioner) {
        validateIsRunningOrRebalancing();
        requireKey(store, key);
        return hosts.locate(store, key, headers, Objects.requireNonNull(partitioner, "partitioner cannot be null"));
    }

    private static void requireKey(String store, Object key) {
        Objects.requireNonNull(store, "storeName cannot be null");
        Objects.requireNonNull(key, "key cannot be null");
    }

    public Set<ThreadMetadata> metadataForLocalThreads() {
        return new ThreadReports(supervisor).threads();
    }

    /** The metrics of the engine and of all clients inside it. */
    public Map<MetricName, ? extends Metric> metrics() {
        return new ThreadReports(supervisor).metrics();
    }

    public ClientInstanceIds clientInstanceIds(Duration timeout) {
        StoreTimes.millis(timeout, "timeout");
        requireRunning();
        return new ThreadReports(supervisor).instanceIds(timeout);
    }
}
