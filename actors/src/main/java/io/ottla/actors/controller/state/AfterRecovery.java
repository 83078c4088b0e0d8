package io.ottla.actors.controller.state;

import io.ottla.actors.journal.state.WriterId;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.Recoveries;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * What a cluster writes when it has gone back in time (safety rule D1). The lost part of its journal may have handed out producer ids,
 * leader epochs and schema ids that logs and clients still hold. All of them skip ahead, so that none is used twice.
 */
public final class AfterRecovery {

    /** How many producer ids are skipped at least. */
    public static final long PRODUCER_IDS = 1_000_000_000;

    private static final int LEADER_EPOCHS = 100_000;

    private AfterRecovery() {}

    /** Whether a controller that takes over in this journal epoch is the first after {@code ottla cluster recover}. */
    static boolean begins(MetadataImage image, long epoch) {
        return epoch - image.controllerEpoch() >= WriterId.RECOVERY_STEP;
    }

    /** The events that skip all three kinds. The registry follows {@link Recoveries#skippedSchemaIds}. */
    static List<MetadataEvent> skips(MetadataImage image, Instant now) {
        Recoveries before = Recoveries.of(image);
        Recoveries after = before.and(now, image.nextProducerId() + PRODUCER_IDS);
        int seconds = after.seconds() - before.seconds();
        List<MetadataEvent> events = new ArrayList<>(after.stored());
        events.add(new MetadataEvent.ProducerIdsAllocated(after.firstProducerId()));
        events.add(new MetadataEvent.LeaderEpochsSkipped(LEADER_EPOCHS + seconds));
        return events;
    }

    /** Skips the ids that a lost part of the journal may have handed out. A log would take their new owners' batches for duplicates. */
    static MetadataEvent skipProducerIds(MetadataImage image) {
        return new MetadataEvent.ProducerIdsAllocated(image.nextProducerId() + PRODUCER_IDS);
    }
}
