package io.ottla.actors.node;

import io.ottla.actors.partition.PartitionEvents;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import java.util.HashSet;
import java.util.Set;

/**
 * Stops the coordinators of superseded or isolated leaders, and starts them again when those replicas serve again. The replicas' actors
 * take no part in either step. Part of {@link SelfCheck}.
 */
final class SuspendedCoordinators {
    private final PartitionEvents events;
    private final Set<PartitionHandle> suspended = new HashSet<>();

    SuspendedCoordinators(PartitionEvents events) {
        this.events = events;
    }

    void suspend(PartitionHandle replica) {
        if (suspended.add(replica)) {
            events.resigned(replica);
        }
    }

    /** Restarts the coordinators of replicas that lead again. That includes a replica that was re-elected just before it was suspended. */
    void resume() {
        suspended.removeIf(replica -> {
            PartitionView leading = replica.leadingView();
            if (leading != null) {
                events.leading(replica, leading.leaderEpoch());
            }
            return leading != null || !replica.sendsClientsAway();
        });
    }
}
