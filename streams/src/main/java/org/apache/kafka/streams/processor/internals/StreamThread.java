package org.apache.kafka.streams.processor.internals;

/** What other libraries know of a stream thread. They compare {@code ThreadMetadata.threadState()} with its states. */
public final class StreamThread {
    private StreamThread() {}

    /** Within this method, OpenTelemetry's Java agent leaves the spans of consumed records to {@link StreamTask}. */
    public static void runLoop(Runnable loop) {
        loop.run();
    }

    /** The states of a stream thread. */
    public enum State {
        CREATED,
        STARTING,
        PARTITIONS_REVOKED,
        PARTITIONS_ASSIGNED,
        RUNNING,
        PENDING_SHUTDOWN,
        DEAD;

        /** Whether the thread has started and has not been told to stop. */
        public boolean isAlive() {
            return this != CREATED && this != PENDING_SHUTDOWN && this != DEAD;
        }
    }
}
