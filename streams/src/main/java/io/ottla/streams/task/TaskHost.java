package io.ottla.streams.task;

import io.ottla.streams.metrics.MetricsRegistry;
import io.ottla.streams.store.CacheBudget;
import java.io.File;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;
import org.jspecify.annotations.Nullable;

/** Everything outside a task: its output, its clock and the resources that it shares. */
public interface TaskHost {
    void send(ProducerRecord<byte[], byte[]> record, String node, @Nullable RecordContext source);

    int partitionCount(String topic);

    /** How sinks without a partitioner place windowed keys. */
    Placement placement();

    /** Whether changelog records count although their commit never comes, as under at least once. */
    boolean keepsUncommittedWrites();

    long wallClockMs();

    File stateDir(TaskId task);

    MetricsRegistry metrics();

    CacheBudget cacheBudget();

    @Nullable
    StateStore globalStore(String name);
}
