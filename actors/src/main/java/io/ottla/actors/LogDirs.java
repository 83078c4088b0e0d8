package io.ottla.actors;

import io.ottla.actors.checking.LogChecks;
import io.ottla.storage.disk.Fsyncs;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Describes the node's log directories and moves replicas between them. Thread-safe. */
public interface LogDirs {
    /** Every configured directory, as it is now. Asks the disks. */
    List<Description> describe();

    /** Whether every directory that has not failed is stalled (safety rule M11). Asks no disk. */
    boolean allStalled();

    /** Whether they are all stalled by a call that has not returned, and not only slow. Asks no disk. */
    boolean allHang();

    /** The threads that read for clients in this directory, or in any if it is unknown. */
    Executor reads(@Nullable Path directory);

    /** The checks of the logs in all directories. */
    LogChecks checks();

    /**
     * Moves replicas of this node to other log directories, each while it goes on working (KIP-113). Completes when the moves have begun, with
     * an error for each: LOG_DIR_NOT_FOUND, KAFKA_STORAGE_ERROR where that directory or the replica is offline, REPLICA_NOT_AVAILABLE where
     * the replica is not here, but will be made in that directory, UNKNOWN_TOPIC_OR_PARTITION, INVALID_REPLICA_ASSIGNMENT where the
     * directory is cordoned.
     *
     * @param wanted the path of a log directory for each partition
     */
    CompletionStage<Map<TopicPartition, Errors>> move(Map<TopicPartition, String> wanted);

    /**
     * One log directory.
     *
     * @param path where it is
     * @param failed whether it is offline because of a disk error
     * @param totalBytes the size of its volume, -1 if unknown
     * @param usableBytes what is free on its volume, -1 if unknown
     * @param fsyncs its fsyncs, which go on counting
     */
    record Description(String path, boolean failed, long totalBytes, long usableBytes, Fsyncs fsyncs) {
        /** A directory that has made no fsync. */
        public Description(String path, boolean failed, long totalBytes, long usableBytes) {
            this(path, failed, totalBytes, usableBytes, new Fsyncs());
        }
    }
}
