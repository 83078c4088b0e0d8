package io.ottla.streams.task;

import java.io.File;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.StreamsMetrics;
import org.apache.kafka.streams.processor.TaskId;

/** The part that the contexts of stores and processors share. */
public abstract class BaseContext {
    final StreamsConfig config;
    final TaskHost host;
    private final TaskId taskId;

    protected BaseContext(TaskId taskId, StreamsConfig config, TaskHost host) {
        this.taskId = taskId;
        this.config = config;
        this.host = host;
    }

    protected BaseContext(BaseContext other) {
        this(other.taskId, other.config, other.host);
    }

    /** The id of the task. */
    public TaskId taskId() {
        return taskId;
    }

    /** The value of {@code application.id}. */
    public String applicationId() {
        return config.getString("application.id");
    }

    /** A copy of all settings, with the parsed values of the known ones. */
    public Map<String, Object> appConfigs() {
        Map<String, Object> all = new HashMap<>(config.originals());
        all.putAll(config.values());
        return all;
    }

    /** The given settings that have this prefix, without it. */
    public Map<String, Object> appConfigsWithPrefix(String prefix) {
        return config.originalsWithPrefix(prefix);
    }

    /** The default serde for keys. Throws ConfigException if none is set. */
    public Serde<?> keySerde() {
        return config.defaultKeySerde();
    }

    /** The default serde for values. Throws ConfigException if none is set. */
    public Serde<?> valueSerde() {
        return config.defaultValueSerde();
    }

    /** The folder of the task. */
    public File stateDir() {
        return host.stateDir(taskId);
    }

    /** The registry for the application's own sensors. */
    public StreamsMetrics metrics() {
        return host.metrics();
    }

    /** The wall clock of the host. */
    public long currentSystemTimeMs() {
        return host.wallClockMs();
    }
}
