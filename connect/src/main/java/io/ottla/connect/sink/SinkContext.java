package io.ottla.connect.sink;

import io.ottla.connect.task.TaskScope;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.metrics.PluginMetrics;
import org.apache.kafka.connect.errors.IllegalWorkerStateException;
import org.apache.kafka.connect.runtime.WorkerSinkTaskContext;
import org.apache.kafka.connect.sink.ErrantRecordReporter;
import org.apache.kafka.connect.sink.SinkTaskContext;
import org.jspecify.annotations.Nullable;

/** Collects a sink task's requests. The loop applies them before its next poll, so any thread may make them. */
final class SinkContext extends WorkerSinkTaskContext implements SinkTaskContext {
    final Set<TopicPartition> assigned = ConcurrentHashMap.newKeySet();
    final Set<TopicPartition> paused = ConcurrentHashMap.newKeySet();
    final Map<TopicPartition, Long> seeks = new ConcurrentHashMap<>();
    final AtomicBoolean commitRequested = new AtomicBoolean();
    private final TaskScope scope;
    private final SinkErrors errors;
    private final PluginMetrics metrics;
    private long timeoutMs;

    SinkContext(TaskScope scope, SinkErrors errors, Consumer<byte[], byte[]> consumer) {
        super(consumer);
        this.scope = scope;
        this.errors = errors;
        metrics = scope.pluginMetrics(Map.of());
    }

    @Override
    public Map<String, String> configs() {
        return scope.taskConfig();
    }

    @Override
    public void offset(Map<TopicPartition, Long> offsets) {
        offsets.forEach((partition, offset) -> {
            if (offset != null) {
                offset(partition, offset);
            }
        });
    }

    @Override
    public void offset(TopicPartition partition, long offset) {
        seeks.put(partition, offset);
    }

    @Override
    public synchronized void timeout(long millis) {
        timeoutMs = millis;
    }
    /** The delay before a retry or an empty put. A timeout that the task has set counts once. */
    synchronized long takeDelayMs() {
        long delay = timeoutMs > 0 ? timeoutMs : 1000;
        timeoutMs = 0;
        return delay;
    }

    @Override
    public Set<TopicPartition> assignment() {
        return Set.copyOf(assigned);
    }

    @Override
    public void pause(TopicPartition... partitions) {
        paused.addAll(owned(partitions));
    }

    @Override
    public void resume(TopicPartition... partitions) {
        paused.removeAll(owned(partitions));
    }

    @Override
    public void requestCommit() {
        commitRequested.set(true);
    }

    @Override
    public @Nullable ErrantRecordReporter errantRecordReporter() {
        return errors.isOffered() ? errors : null;
    }

    @Override
    public PluginMetrics pluginMetrics() {
        return metrics;
    }

    private List<TopicPartition> owned(TopicPartition... partitions) {
        List<TopicPartition> asked = List.of(partitions);
        if (!assigned.containsAll(asked)) {
            throw new IllegalWorkerStateException(
                    "cannot pause or resume " + asked + ": the task owns only " + assigned);
        }
        return asked;
    }
}
