package io.ottla.actors.controller.state;

import io.ottla.actors.journal.state.WriterId;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.limits.Capability;
import java.util.List;

/**
 * What the first controller writes after a quorum recovery. The lost voters may have handed out leader epochs and producer ids
 * that the logs hold and the recovered metadata does not. Both skip ahead, so that none is used twice.
 */
public final class AfterRecovery {
    /** How many producer ids are skipped. */
    public static final long PRODUCER_IDS = 1_000_000_000;

    private static final int LEADER_EPOCHS = 100_000;

    private AfterRecovery() {}

    /** The events for a controller that takes over in this journal epoch; none after an ordinary takeover. */
    public static List<MetadataEvent> events(MetadataImage image, long epoch) {
        if (epoch - image.controllerEpoch() < WriterId.RECOVERY_STEP) {
            return List.of();
        }
        MetadataEvent producerIds = skipProducerIds(image);
        return image.allows(Capability.SKIPPED_EPOCHS)
                ? List.of(producerIds, new MetadataEvent.LeaderEpochsSkipped(LEADER_EPOCHS))
                : List.of(producerIds);
    }

    /** Skips the ids that a lost part of the journal may have handed out. A log would take their new owners' batches for duplicates. */
    static MetadataEvent skipProducerIds(MetadataImage image) {
        return new MetadataEvent.ProducerIdsAllocated(image.nextProducerId() + PRODUCER_IDS);
    }
}
