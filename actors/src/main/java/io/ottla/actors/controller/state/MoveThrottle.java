package io.ottla.actors.controller.state;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.Mover;
import java.util.List;
import java.util.Optional;

/** Removes the throttle of operators' moves when the last of them has ended, so that no client has to stay for that. */
final class MoveThrottle {
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

    private MoveThrottle() {}

    static List<MetadataEvent> lift(MetadataImage image) {
        if (!image.config(ALL_BROKERS).containsKey(Mover.OPERATOR_THROTTLE) || operatorMoves(image)) {
            return List.of();
        }
        return List.of(new MetadataEvent.ConfigChanged(ALL_BROKERS, Mover.OPERATOR_THROTTLE, Optional.empty()));
    }

    private static boolean operatorMoves(MetadataImage image) {
        return image.topics().all().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition ->
                        partition.isReassigning() && partition.mover().equals(Optional.of(Mover.OPERATOR)));
    }
}
