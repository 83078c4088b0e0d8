package io.ottla.actors.node;

import io.ottla.actors.partition.PartitionEvents;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import java.util.HashSet;
import java.util.Set;

/**
 * Ends the coordinators of leaders that send their clients away, and starts them again when those serve again. The replicas' actors
 * know of neither. Part of {@link SelfCheck}.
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

    /** Looks for those that serve again. A replica may have been elected anew just before it was suspended. */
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
