package org.apache.kafka.streams;

import io.ottla.streams.topology.TaskOverrides;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.function.Supplier;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.streams.errors.DeserializationExceptionHandler;
import org.apache.kafka.streams.errors.ProcessingExceptionHandler;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.TimestampExtractor;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.DslStoreSuppliers;

/** The settings that apply while a topology is built. With a name, its overrides also reach the tasks. */
public final class TopologyConfig extends AbstractConfig {
    public final String topologyName;
    public final StreamsConfig applicationConfigs;
    public final Properties topologyOverrides;
    public final boolean eosEnabled;
    public final boolean transactionalStateStoresEnabled;
    public final int maxBufferedSize;
    public final long maxTaskIdleMs;
    public final long taskTimeoutMs;
    public final long cacheSize;
    public final String storeType;
    public final Class<?> dslStoreSuppliers;
    public final boolean ensureExplicitInternalResourceNaming;
    public final Supplier<TimestampExtractor> timestampExtractorSupplier;
    public final Supplier<DeserializationExceptionHandler> deserializationExceptionHandlerSupplier;
    public final Supplier<ProcessingExceptionHandler> processingExceptionHandlerSupplier;

    public TopologyConfig(StreamsConfig config) {
        this(null, config, new Properties());
    }

    public TopologyConfig(String name, StreamsConfig config, Properties overrides) {
        super(StreamsConfig.configDef(), merge(config, overrides), false);
        topologyName = name;
        applicationConfigs = config;
        topologyOverrides = overrides;
        StreamsConfig merged = TaskOverrides.apply(name, overrides, config);
        eosEnabled = "exactly_once_v2".equals(config.getString("processing.guarantee"));
        transactionalStateStoresEnabled = config.getBoolean("enable.transactional.statestores");
        maxBufferedSize = merged.getInt("buffered.records.per.partition");
        maxTaskIdleMs = merged.getLong("max.task.idle.ms");
        taskTimeoutMs = merged.getLong("task.timeout.ms");
        cacheSize = merged.getLong(
                merged.originals().containsKey("statestore.cache.max.bytes")
                        ? "statestore.cache.max.bytes"
                        : "cache.max.bytes.buffering");
        storeType = getString("default.dsl.store");
        dslStoreSuppliers = getClass("dsl.store.suppliers.class");
        ensureExplicitInternalResourceNaming = getBoolean("ensure.explicit.internal.resource.naming");
        timestampExtractorSupplier = merged::defaultTimestampExtractor;
        deserializationExceptionHandlerSupplier = merged::deserializationExceptionHandler;
        processingExceptionHandlerSupplier = merged::processingExceptionHandler;
    }

    private static Map<Object, Object> merge(StreamsConfig config, Properties overrides) {
        Map<Object, Object> all = new HashMap<>(config.originals());
        all.putAll(overrides);
        return all;
    }

    /** @deprecated Use {@link #resolveDslStoreSuppliers}. */
    @Deprecated
    public Materialized.StoreType parseStoreType() {
        return storeType.equals("in_memory") ? Materialized.StoreType.IN_MEMORY : Materialized.StoreType.ROCKS_DB;
    }

    public boolean isNamedTopology() {
        return topologyName != null;
    }

    public Optional<DslStoreSuppliers> resolveDslStoreSuppliers() {
        if (originals().containsKey("dsl.store.suppliers.class")) {
            return Optional.of(getConfiguredInstance("dsl.store.suppliers.class", DslStoreSuppliers.class));
        }
        return Optional.ofNullable(originals().get("default.dsl.store"))
                .map(type -> type.equals("in_memory")
                        ? BuiltInDslStoreSuppliers.IN_MEMORY
                        : BuiltInDslStoreSuppliers.ROCKS_DB);
    }

    public TaskConfig getTaskConfig() {
        return new TaskConfig(this);
    }
    /** The settings of one task, with its own extractor and handlers. */
    public static class TaskConfig {
        public final boolean eosEnabled;
        public final boolean transactionalStateStoresEnabled;
        public final int maxBufferedSize;
        public final long maxTaskIdleMs;
        public final long taskTimeoutMs;
        public final TimestampExtractor timestampExtractor;
        public final DeserializationExceptionHandler deserializationExceptionHandler;
        public final ProcessingExceptionHandler processingExceptionHandler;

        private TaskConfig(TopologyConfig config) {
            eosEnabled = config.eosEnabled;
            transactionalStateStoresEnabled = config.transactionalStateStoresEnabled;
            maxBufferedSize = config.maxBufferedSize;
            maxTaskIdleMs = config.maxTaskIdleMs;
            taskTimeoutMs = config.taskTimeoutMs;
            timestampExtractor = config.timestampExtractorSupplier.get();
            deserializationExceptionHandler = config.deserializationExceptionHandlerSupplier.get();
            processingExceptionHandler = config.processingExceptionHandlerSupplier.get();
        }
    }
    /** Switches that change the generated topology. */
    public static class InternalConfig {
        /** Stops the optimizer from moving a repartition topic above processValues(). */
        public static final String ENABLE_PROCESS_PROCESSVALUE_FIX = "__enable.process.processValue.fix__";

        public static boolean getBoolean(Map<String, Object> configs, String key, boolean fallback) {
            Object value = configs.get(key);
            return value == null ? fallback : Boolean.parseBoolean(value.toString());
        }
    }
}
