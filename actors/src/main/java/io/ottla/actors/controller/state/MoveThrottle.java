package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.Mover;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Removes the throttle of operators' reassignments when the last of them has ended, so that no client has to wait to do that. A client sets
 * the throttle before it starts its reassignments. So a value that was just set, or that a new controller finds, stays for
 * {@link #WAIT_FOR_MOVES_MS} even if none is running.
 */
final class MoveThrottle {
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");
    private static final long WAIT_FOR_MOVES_MS = 10_000;

    private boolean awaitsMoves = true;

    /** When {@link #lift} first saw the current throttle. */
    private OptionalLong seenMs = OptionalLong.empty();

    /**
     * Restarts the wait when a request sets the throttle. It looks at the request, because setting the same value again causes no event.
     */
    void asked(Controller.ConfigChange change) {
        if (change.resource().equals(ALL_BROKERS) && change.values().containsKey(Mover.OPERATOR_THROTTLE)) {
            awaitMoves();
        }
    }

    void asked(Controller.ReassignPartitions request) {
        if (request.partitions().stream().anyMatch(one -> one.target().isPresent())) {
            awaitsMoves = false;
        }
    }

    List<MetadataEvent> lift(MetadataImage image, long nowMs) {
        if (!image.config(ALL_BROKERS).containsKey(Mover.OPERATOR_THROTTLE)) {
            awaitMoves();
            return List.of();
        }
        long sinceMs = seenMs.orElse(nowMs);
        seenMs = OptionalLong.of(sinceMs);
        if ((awaitsMoves && nowMs - sinceMs < WAIT_FOR_MOVES_MS) || operatorMoves(image)) {
            return List.of();
        }
        return List.of(new MetadataEvent.ConfigChanged(ALL_BROKERS, Mover.OPERATOR_THROTTLE, Optional.empty()));
    }

    private void awaitMoves() {
        awaitsMoves = true;
        seenMs = OptionalLong.empty();
    }

    private static boolean operatorMoves(MetadataImage image) {
        return image.topics().all().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition ->
                        partition.isReassigning() && partition.mover().equals(Optional.of(Mover.OPERATOR)));
    }
}
