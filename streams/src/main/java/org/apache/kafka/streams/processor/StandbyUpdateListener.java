package org.apache.kafka.streams.processor;

import org.apache.kafka.common.TopicPartition;

/** Observes standby stores. */
public interface StandbyUpdateListener {
    void onBatchLoaded(
            TopicPartition partition, String store, TaskId task, long endOffset, long count, long latestOffset);

    void onUpdateStart(TopicPartition partition, String store, long startOffset);

    void onUpdateSuspended(
            TopicPartition partition,
            String store,
            long offset,
            long latestOffset,
            StandbyUpdateListener.SuspendReason reason);

    /** Whether the standby moved to another instance or became the active task. */
    enum SuspendReason {
        MIGRATED,
        PROMOTED
    }
}
