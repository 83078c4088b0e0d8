package org.apache.kafka.streams.processor.internals;

/** Only the states of a stream thread, with which libraries compare {@code ThreadMetadata.threadState()}. */
public final class StreamThread {
    private StreamThread() {}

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
