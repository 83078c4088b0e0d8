package io.ottla.streams.store;

import io.ottla.streams.metrics.TaskMetrics;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.jspecify.annotations.Nullable;

/** What a task offers its stores beyond the public context. */
public interface StoreContext extends StateStoreContext {
    /** The changelog of a store, if it has one. */
    @Nullable
    String changelogTopic(String store);

    /** Sends a record to the changelog of a store, if it has one. A null timestamp is the time of sending. */
    void logChange(
            String store, byte[] key, byte @Nullable [] value, @Nullable Long timestamp, @Nullable Headers headers);

    /** Whether a restore can find changelog records whose inputs and results were never committed. */
    boolean keepsUncommittedWrites();

    /** The record that the calling thread is processing in this task, if any. */
    @Nullable
    RecordContext recordContext();

    /** Runs an action as if the given record were being processed. */
    void runWith(@Nullable RecordContext record, Runnable action);

    /** Whether every store of the task has a changelog. */
    boolean restorable();

    /** The budget that the caches of this thread share. */
    CacheBudget cacheBudget();

    /** Announces a built-in store, which a store of the application may wrap. Its cache is flushed before each commit. */
    void opened(BuiltInStore builtIn);

    /** The metrics of the task. */
    TaskMetrics meters();
}
