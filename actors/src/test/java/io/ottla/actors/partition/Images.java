package io.ottla.actors.partition;

import io.ottla.actors.metadata.PartitionImage;
import java.util.List;
import java.util.Optional;

/** Partitions as a controller could have decided them. */
public final class Images {
    private Images() {}

    /** A partition on nodes 1 and 2 whose copy on node 1 counts for nothing. Node 2 leads. */
    static PartitionImage withoutNodeOne(int leaderEpoch, int partitionEpoch) {
        return new PartitionImage(
                0,
                List.of(1, 2),
                List.of(2),
                List.of(),
                PartitionImage.NO_LEADER,
                List.of(),
                List.of(),
                2,
                leaderEpoch,
                partitionEpoch,
                List.of(1),
                0,
                Optional.empty(),
                false,
                List.of(),
                0,
                List.of());
    }

    /** A partition whose only replica, on node 1, has just been elected uncleanly. */
    static PartitionImage electedUncleanly(int leaderEpoch) {
        return new PartitionImage(
                0,
                List.of(1),
                List.of(1),
                List.of(),
                PartitionImage.NO_LEADER,
                List.of(),
                List.of(),
                1,
                leaderEpoch,
                leaderEpoch,
                List.of(),
                0,
                Optional.empty(),
                false,
                List.of(),
                leaderEpoch,
                List.of());
    }

    /** A partition on nodes 1 and 2 that node 2 leads since an unclean election. */
    static PartitionImage ledUncleanlyByNodeTwo(int leaderEpoch, int uncleanEpoch, List<Integer> isr) {
        return new PartitionImage(
                0,
                List.of(1, 2),
                isr,
                List.of(),
                PartitionImage.NO_LEADER,
                List.of(),
                List.of(),
                2,
                leaderEpoch,
                leaderEpoch,
                List.of(),
                0,
                Optional.empty(),
                false,
                List.of(),
                uncleanEpoch,
                List.of());
    }

    /** A partition with this leader and no reassignment. */
    public static PartitionImage of(
            int leader, int leaderEpoch, int partitionEpoch, List<Integer> replicas, List<Integer> isr) {
        return new PartitionImage(
                0,
                replicas,
                isr,
                List.of(),
                PartitionImage.NO_LEADER,
                List.of(),
                List.of(),
                leader,
                leaderEpoch,
                partitionEpoch);
    }

    /** A partition that moves from node 2, which leads, to node 1. */
    static PartitionImage movingToNodeOne(int epoch) {
        return new PartitionImage(
                0,
                List.of(1, 2),
                List.of(2),
                List.of(),
                PartitionImage.NO_LEADER,
                List.of(1),
                List.of(2),
                2,
                epoch,
                epoch);
    }
}
