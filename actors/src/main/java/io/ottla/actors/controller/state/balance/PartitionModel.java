package io.ottla.actors.controller.state.balance;

import io.ottla.actors.metadata.Mover;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A partition while a plan is made. */
final class PartitionModel {
    private static final int WEIGHED_SECONDS = 3_600;
    private static final int RESERVED_SECONDS = 60;

    final TopicImage topic;
    final PartitionImage image;

    /** Its replicas once the moves are complete, the preferred leader first. */
    final List<ReplicaModel> replicas;

    /** Whether it is neither pinned nor excluded. */
    final boolean open;

    /** Whether the balancer may change its replicas. */
    final boolean free;

    /** Whether a healing step is planned for the partition. No other goal then changes its replicas. */
    boolean repairing;

    /** The size of its largest replica, without the segments that are in tiered storage. */
    long bytes;

    /** How fast its leader's log grows. */
    long bytesPerSecond;

    /** The bytes that a reassignment under way has copied. */
    long copiedBytes;

    PartitionModel(TopicImage topic, PartitionImage image, boolean open) {
        this.topic = topic;
        this.image = image;
        this.open = open;
        free = open && isWhole(image);
        replicas = new ArrayList<>(image.replicas().size());
    }

    /**
     * Whether a move may be planned. All replicas must be in sync, because a move ends only then. During a reassignment, a further move may
     * be planned only if the balancer began that reassignment.
     */
    private static boolean isWhole(PartitionImage partition) {
        return partition.isReassigning()
                ? partition.isMovedBy(Mover.BALANCER)
                : partition.isr().size() == partition.replicas().size();
    }

    String name() {
        return topic.name() + "-" + image.partition();
    }

    /** The load that one replica puts on its broker: its bytes, plus an hour of writes. */
    long weight() {
        return bytes + bytesPerSecond * WEIGHED_SECONDS;
    }

    /** The space for a replica that healing adds: its bytes, plus an estimate of what is written during the copy. */
    long bytesToReserve() {
        return bytes + Math.min(bytes, bytesPerSecond * RESERVED_SECONDS);
    }

    @Nullable
    ReplicaModel on(BrokerModel broker) {
        for (ReplicaModel replica : replicas) {
            if (replica.broker == broker) {
                return replica;
            }
        }
        return null;
    }

    int replicasIn(int rack) {
        int count = 0;
        for (ReplicaModel replica : replicas) {
            count += replica.broker.rack == rack ? 1 : 0;
        }
        return count;
    }

    /** Whether a replica may go from one rack to another without narrowing the spread (safety rule B1). */
    boolean racksAllow(int from, int to) {
        return from == to || replicasIn(to) < replicasIn(from);
    }

    ReplicaKey keyOn(int broker) {
        return new ReplicaKey(topic.id(), image.partition(), broker);
    }
}
