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

    /** Whether a step of a repair is planned for it, so that no other goal changes its replicas. */
    boolean repairing;

    /** The size of its largest replica, without what the store has. */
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

    /** A move ends only when all replicas are in sync. A plan may follow up a move of the balancer, but no other. */
    private static boolean isWhole(PartitionImage partition) {
        return partition.isReassigning()
                ? partition.isMovedBy(Mover.BALANCER)
                : partition.isr().size() == partition.replicas().size();
    }

    String name() {
        return topic.name() + "-" + image.partition();
    }

    /** What a replica means to its broker: its bytes, and those of an hour's writes. */
    long weight() {
        return bytes + bytesPerSecond * WEIGHED_SECONDS;
    }

    /** Its bytes, and what is written while a repair copies them. */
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
