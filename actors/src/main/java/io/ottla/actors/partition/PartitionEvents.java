package io.ottla.actors.partition;

import io.ottla.storage.directory.LogDirectory;

/** Receives the state changes of a node's partition actors. It runs on their threads, so it must only forward them. */
public interface PartitionEvents {
    /** The replica leads from now on, in this epoch; its view is published. */
    default void leading(PartitionHandle partition, int leaderEpoch) {}

    /** The replica no longer leads. */
    default void resigned(PartitionHandle partition) {}

    /** The log of the replica is open. A log that cannot be opened is reported by {@link #diskFailed} alone. */
    default void opened(PartitionHandle partition) {}

    /** The replica cannot use its log any more: its disk failed, or the log is damaged. */
    default void diskFailed(PartitionHandle partition, Throwable cause) {}

    /** The disk of a directory failed: every replica on it is lost to this node. */
    default void directoryFailed(LogDirectory directory, Throwable cause) {}

    /** The replica has been moved, and lives in this directory now. */
    default void moved(PartitionHandle partition, LogDirectory directory) {}
}
