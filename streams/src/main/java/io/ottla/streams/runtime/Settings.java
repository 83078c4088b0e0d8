package io.ottla.streams.runtime;

import io.ottla.streams.topology.TopologyPlan;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.state.HostInfo;

/**
 * The settings that the runtime reads, parsed once. Times are in milliseconds.
 *
 * @param endpoint the value of {@code application.server}
 * @param uncommittedBytes the heap that the transactions of all stores may take before they are committed
 * @param spreadTags the client tags over whose values standbys are spread
 * @param needsInputBytes whether a dead letter or a handler may need an input's bytes after its update has left a cache
 */
public record Settings(
        String applicationId,
        String endpoint,
        boolean exactlyOnce,
        Path stateDir,
        int threads,
        long cacheBytes,
        long uncommittedBytes,
        IsolationLevel queryIsolation,
        long pollMs,
        long commitIntervalMs,
        long purgeIntervalMs,
        long cleanupDelayMs,
        long taskTimeoutMs,
        long maxIdleMs,
        int bufferedPerPartition,
        long acceptableLag,
        int standbys,
        int warmups,
        long probingMs,
        long backoffMs,
        List<String> spreadTags,
        boolean mayAbandonState,
        boolean needsInputBytes,
        boolean threadSafeSerdes,
        boolean pushMetrics) {
    /** The setting that lets a store start empty although its state exists. */
    public static final String ALLOW_ABANDONMENT = "allow.state.abandonment";

    /** How often stores are flushed and checkpoints written. */
    public static final long CHECKPOINT_MS = 30_000;

    private static final List<String> READ_INPUT_BYTES = List.of(
            "errors.dead.letter.queue.topic.name",
            "processing.exception.handler",
            "production.exception.handler",
            "default.production.exception.handler");

    /** Refuses an {@code application.server} that is not a host and a port. */
    public static Settings of(StreamsConfig config, TopologyPlan plan) {
        StreamsConfig tasks = plan.taskConfig();
        Map<String, Object> given = config.originals();
        String applicationId = config.getString(StreamsConfig.APPLICATION_ID_CONFIG);
        String endpoint = config.getString(StreamsConfig.APPLICATION_SERVER_CONFIG);
        HostInfo.buildFromEndpoint(endpoint);
        boolean transactional = config.getBoolean(StreamsConfig.TRANSACTIONAL_STATE_STORES_CONFIG);
        long uncommittedBytes = config.getLong(StreamsConfig.STATESTORE_UNCOMMITTED_MAX_BYTES_CONFIG);
        if (!given.containsKey(StreamsConfig.STATESTORE_UNCOMMITTED_MAX_BYTES_CONFIG)) {
            uncommittedBytes = Math.min(uncommittedBytes, Runtime.getRuntime().maxMemory() / 8);
        }
        return new Settings(
                applicationId,
                endpoint,
                StreamsConfig.EXACTLY_ONCE_V2.equals(config.getString(StreamsConfig.PROCESSING_GUARANTEE_CONFIG)),
                Path.of(config.getString(StreamsConfig.STATE_DIR_CONFIG), applicationId),
                config.getInt(StreamsConfig.NUM_STREAM_THREADS_CONFIG),
                new TopologyConfig(config).cacheSize,
                transactional && uncommittedBytes > 0 ? uncommittedBytes : Long.MAX_VALUE,
                config.defaultInteractiveQueryIsolationLevel(),
                config.getLong(StreamsConfig.POLL_MS_CONFIG),
                config.getLong(StreamsConfig.COMMIT_INTERVAL_MS_CONFIG),
                config.getLong(StreamsConfig.REPARTITION_PURGE_INTERVAL_MS_CONFIG),
                config.getLong(StreamsConfig.STATE_CLEANUP_DELAY_MS_CONFIG),
                tasks.getLong(StreamsConfig.TASK_TIMEOUT_MS_CONFIG),
                tasks.getLong(StreamsConfig.MAX_TASK_IDLE_MS_CONFIG),
                tasks.getInt(StreamsConfig.BUFFERED_RECORDS_PER_PARTITION_CONFIG),
                config.getLong(StreamsConfig.ACCEPTABLE_RECOVERY_LAG_CONFIG),
                config.getInt(StreamsConfig.NUM_STANDBY_REPLICAS_CONFIG),
                config.getInt(StreamsConfig.MAX_WARMUP_REPLICAS_CONFIG),
                config.getLong(StreamsConfig.PROBING_REBALANCE_INTERVAL_MS_CONFIG),
                config.getLong(StreamsConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG),
                config.getList(StreamsConfig.RACK_AWARE_ASSIGNMENT_TAGS_CONFIG),
                StreamsConfig.InternalConfig.getBoolean(given, ALLOW_ABANDONMENT, false),
                READ_INPUT_BYTES.stream().anyMatch(given::containsKey),
                StreamsConfig.InternalConfig.getBoolean(given, "allow.concurrent.deserialization", false),
                config.getBoolean(StreamsConfig.ENABLE_METRICS_PUSH_CONFIG));
    }
}
