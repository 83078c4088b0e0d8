package io.ottla.actors.node;

import io.ottla.actors.health.WarningSource;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.partition.state.StalledFollower;
import io.ottla.storage.LogView;
import io.ottla.storage.segment.Hole;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Finds the replicas of this node that are offline or damaged, are on a full disk, are stalled followers, or fail in a background job. */
record ReplicaWarnings(PartitionRegistry partitions) implements WarningSource {
    @Override
    public void look(long nowMs, Consumer<Finding> found) {
        for (PartitionHandle replica : partitions.all()) {
            replica.work().look(replica.id().topicPartition(), nowMs, found);
            PartitionView view = replica.view();
            if (view != null && !view.log().holes().isEmpty()) {
                found.accept(Finding.of(
                        WarningKind.DAMAGED_REPLICA,
                        replica.id().topicPartition(),
                        view.log().holes().get(0).describe() + remedy(replica, view.log()),
                        0));
            }
        }
        for (Path directory : partitions.fullDisks().directories()) {
            found.accept(Finding.of(
                    WarningKind.FULL_DISK,
                    directory.toString(),
                    "its disk is full, so it takes no records: delete a topic or records, shorten a retention, or enlarge the disk"
                            + strays(directory)
                            + uncommitted(directory),
                    0));
        }
        for (StalledFollower follower : partitions.stalledFollowers()) {
            found.accept(Finding.of(
                    WarningKind.STALLED_FOLLOWER,
                    follower.partition(),
                    "following node " + follower.leader() + ": " + follower.reason(),
                    follower.duration().toMillis()));
        }
    }

    private static String remedy(PartitionHandle replica, LogView log) {
        String copy = replica.needsCopy()
                ? "; the log is copied again once an intact replica is in sync"
                : "; they are copied from any replica that has them";
        Hole first = log.holes().get(0);
        return first instanceof Hole.MissingRange && first.from() <= log.logStartOffset()
                ? copy + "; if they were deleted on purpose, run: ottla topic delete-records "
                        + replica.id().topic() + ":" + replica.id().partition() + " --before-offset " + first.to()
                : copy;
    }

    private String strays(Path directory) {
        long mebibytes = partitions.fullDisks().strayBytes(directory) >> 20;
        return mebibytes == 0
                ? ""
                : "; its folders *-stray take " + mebibytes + " MiB: remove those of topics that you have deleted";
    }

    /** Names a leader with uncommitted records, which cannot be deleted. Writers with acks=1 go on while the high watermark does not move. */
    private String uncommitted(Path directory) {
        for (PartitionHandle replica : partitions.all()) {
            PartitionView view = replica.leadingView();
            if (view != null
                    && directory.equals(replica.directory())
                    && view.log().highWatermark() < view.log().logEndOffset()) {
                return "; the records of " + replica.id().topicPartition() + " from offset "
                        + view.log().highWatermark()
                        + " on cannot be deleted until they are committed: lower its min.insync.replicas for that time";
            }
        }
        return "";
    }
}
