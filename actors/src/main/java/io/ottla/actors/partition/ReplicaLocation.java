package io.ottla.actors.partition;

import io.ottla.storage.directory.LogDirectory;

/**
 * A replica's log directory and that directory's threads.
 *
 * @param directory its log directory
 * @param threads the threads for that directory's disk
 */
public record ReplicaLocation(LogDirectory directory, PartitionActor.DiskThreads threads) {}
