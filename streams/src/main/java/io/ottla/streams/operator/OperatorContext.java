package io.ottla.streams.operator;

import io.ottla.streams.metrics.MetricGroup;
import io.ottla.streams.task.TaskContext;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.metrics.Sensor;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What an operator uses of its task. */
public record OperatorContext(
        ProcessorContext<Object, Object> api, TaskContext task, String node, List<Runnable> closers) {
    private static final long DEFAULT_EMIT_INTERVAL_MS = 1000;
    private static final Logger LOG = LoggerFactory.getLogger(OperatorContext.class);

    /** Passes a record on. */
    public void forward(Record<Object, Object> record) {
        api.forward(record);
    }

    /** Forwards a new record with the headers of its cause. */
    public void emit(Record<Object, Object> cause, @Nullable Object key, @Nullable Object value, long time) {
        api.forward(new Record<>(key, value, time, cause.headers()));
    }

    /** Forwards a record with another value. */
    public void emit(Record<Object, Object> cause, @Nullable Object value) {
        api.forward(cause.withValue(value));
    }
    /** Logs and counts a dropped record if the condition holds, and returns the condition. */
    boolean drop(boolean condition, String reason) {
        if (condition) {
            LOG.warn(
                    "Task {} dropped a record{} because {}",
                    api.taskId(),
                    api.recordMetadata()
                            .map(source -> " at offset " + source.offset() + " of " + source.topic() + "-"
                                    + source.partition())
                            .orElse(""),
                    reason);
            task.dropped();
        }
        return condition;
    }

    /** Drops a table update that has no key, or that a versioned table has already superseded. */
    boolean dropUpdate(Record<Object, Object> record, boolean versioned) {
        return drop(record.key() == null, "its key is null")
                || drop(versioned && !((Change) record.value()).latest(), "its table holds a newer version");
    }

    /** The metrics of this operator at level DEBUG. */
    MetricGroup nodeMetrics() {
        return task.meters().node(node, Sensor.RecordingLevel.DEBUG);
    }

    /** Runs before each commit while the operator is open, when the caches are clean. It returns whether it forwarded. */
    void beforeCommit(BooleanSupplier action) {
        task.beforeCommit().add(action);
        closers.add(() -> task.beforeCommit().remove(action));
    }

    /** The least wall-clock time between two searches for closed windows, in milliseconds. */
    long emitInterval(String kind) {
        return Long.parseLong(api.appConfigs()
                .getOrDefault("__emit.interval.ms.kstreams." + kind + "__", DEFAULT_EMIT_INTERVAL_MS)
                .toString());
    }

    Codec keys(@Nullable Serde<?> serde, String topic) {
        return Codec.of(serde, api::keySerde, api.applicationId() + "-" + topic);
    }

    Codec values(@Nullable Serde<?> serde, String topic) {
        return Codec.of(serde, api::valueSerde, api.applicationId() + "-" + topic);
    }
}
