package io.ottla.actors.health.state;

import java.util.Locale;

/** What a warning is about, the worst first. Alert rules name the labels, so the constants must not be renamed. */
public enum WarningKind {
    /** The node has not heard from a controller for some seconds. */
    NO_CONTROLLER,
    /** The metadata journal has fewer voters than the brokers call for, or a voter is down or stores nothing. */
    TOO_FEW_VOTERS,
    /** A log directory has failed, or was absent at the start. */
    LOG_DIRECTORY,
    /** A read or write in a log directory has not returned for some seconds. */
    STALLED_DIRECTORY,
    /** A log directory has no room for records. */
    FULL_DISK,
    /** A replica cannot use its log. */
    OFFLINE_REPLICA,
    /** A replica's log has a hole. */
    DAMAGED_REPLICA,
    /** A replica has cut records that may have been committed, and a stray log keeps them. */
    CUT_RECORDS,
    /** A partition with a replica on this node has no leader. */
    NO_LEADER,
    /** A follower has not fetched successfully for some seconds. */
    STALLED_FOLLOWER,
    /** This node cannot reach another that most voters reach. */
    BROKEN_LINK,
    /** This node's clock is far from that of most nodes. */
    CLOCK,
    /** Replicas or votes are not where they should be, and stay so until an operator acts. */
    PLACEMENT,
    /** A share group cannot store its state, read its records or write its dead letters. */
    STALLED_QUEUE,
    /** A streams group with members gets no tasks, because its topics are missing or do not fit. */
    UNREADY_STREAMS_GROUP,
    /** The heap is nearly short, or would be after a failover. */
    MEMORY,
    /** The store of tiered topics cannot be used, or a partition cannot copy to it, read from it or rebuild from it. */
    TIERED_STORAGE,
    /** Topics that should replicate through the store replicate directly. */
    STORE_REPLICATION,
    /** The fsyncs of a log directory are so slow that producers notice. */
    SLOW_FSYNC,
    /** A log, or the checkpoints of a directory, cannot be written to disk. */
    FLUSH,
    /** Expired segments or the files of deleted logs cannot be removed. */
    RETENTION,
    /** A log cannot be compacted. */
    COMPACTION;

    /** The name in metrics, in the health endpoint and in the log. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
