package io.ottla.actors.partition;

import io.ottla.storage.LogView;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.append.Rejection;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.ServiceTopics;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.partition.PartitionLog;
import java.util.concurrent.Executor;
import org.apache.kafka.common.TopicIdPartition;

/**
 * Data shared by all roles of a replica.
 *
 * @param nodeId the node it is on
 * @param handle what the rest of the node sees of it
 * @param wanted the settings and the role that the node last requested
 * @param at where it lives, which changes when it is moved
 * @param replication how it reaches the partition's other replicas
 * @param events receives its state changes
 * @param host its time, timers and threads
 */
record Replica(
        int nodeId,
        PartitionHandle handle,
        Wanted wanted,
        CurrentHome at,
        Replication replication,
        PartitionEvents events,
        ReplicaHost host) {

    /** Where a replica lives now. */
    static final class CurrentHome {
        private volatile ReplicaLocation home;

        CurrentHome(ReplicaLocation home) {
            this.home = home;
        }
    }

    ReplicaLocation home() {
        return at.home;
    }

    void moveTo(ReplicaLocation home) {
        at.home = home;
        handle.livesIn(home.directory().path());
    }

    /** Runs a recovery or a deletion on the disk's threads, when the delay has passed. */
    void onDiskThread(long delayMs, Runnable job) {
        host.runInBackground(home().threads().disk(), delayMs, job);
    }

    /** The threads for an fsync. They are separate from the disk threads, so that a recovery never delays an acknowledgement. */
    Executor flushes(boolean awaited) {
        return awaited ? home().threads().flushes() : home().threads().writeBack();
    }

    /** Checks whether the failure is the disk's and not just one log's. If so, reports the directory as failed and returns true. */
    boolean suspect(LogDirectory directory, Throwable failure) {
        boolean failed = directory.isFailedBy(failure);
        if (failed) {
            events.directoryFailed(directory, failure);
        }
        return failed;
    }

    /** Whether its log directory does not count as full. */
    boolean hasRoom() {
        FullDisks disks = handle.fullDisks();
        return disks == null || disks.hasRoom(home().directory(), isOfService());
    }

    private boolean isOfService() {
        return ServiceTopics.isServiceTopic(handle.id().topic());
    }

    /** Reports the directory as full if that is why the append was refused. Returns the result. */
    AppendResult checkSpace(AppendResult result) {
        FullDisks disks = handle.fullDisks();
        if (disks != null
                && result instanceof AppendResult.Rejected rejected
                && rejected.reason() == Rejection.NO_SPACE) {
            disks.refused(home(), isOfService(), uptimeMs());
        }
        return result;
    }

    long nowMs() {
        return host.wallMs();
    }

    long uptimeMs() {
        return host.uptimeMs();
    }

    /** Opens the log. With {@code salvages}, its recovery drops what it cannot read. */
    PartitionLog open(LogConfig config, boolean salvages) {
        LogDirectory directory = home().directory();
        TopicIdPartition id = handle.id();
        return salvages
                ? directory.openLogWithoutUnreadable(id.topicPartition(), id.topicId(), config, nowMs())
                : directory.openLog(id.topicPartition(), id.topicId(), config, nowMs());
    }

    void publish(PartitionView.Role role, int leaderEpoch, LogView log, long electedAtOffset) {
        handle.publish(new PartitionView(role, leaderEpoch, log, electedAtOffset));
    }
}
