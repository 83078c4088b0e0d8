package io.ottla.actors.controller.state;

import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.Recoveries;
import io.ottla.actors.metadata.Stops;
import io.ottla.limits.level.Capability;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a controller writes so that a start from older folders gives nothing out twice (safety rule D1). It runs at every start, so it skips by
 * the elapsed time alone, fences no producer and aborts no transaction.
 */
public final class AfterStop {
    private static final Duration NOTE_EVERY = Duration.ofMinutes(1);

    /** A shorter stop leaves no gap between schema ids. */
    private static final Duration LONG_STOP = Duration.ofMinutes(5);

    /** A wrong clock must not use up epochs and schema ids. */
    private static final long MOST_SECONDS_AT_ONCE = Duration.ofDays(366).toSeconds();

    private static final long MOST_SECONDS_IN_ALL = 500_000_000;

    private AfterStop() {}

    /** Notes once a minute that the cluster runs, so that its next start knows how long it has not. */
    public static List<MetadataEvent> running(MetadataImage image, Instant now) {
        Stops stops = Stops.of(image);
        boolean due = image.allows(Capability.SAFE_STARTS)
                && Math.abs(now.toEpochMilli() - stops.ranAtMs()) >= NOTE_EVERY.toMillis();
        return due ? stops.runningAt(now).stored(image) : List.of();
    }

    /**
     * What a controller writes when it takes over.
     *
     * @param formedAt when its node began the cluster's membership; empty if it has joined others
     */
    public static List<MetadataEvent> skips(MetadataImage image, Instant now, Optional<Instant> formedAt) {
        Stops before = Stops.of(image);
        if (!image.allows(Capability.SAFE_STARTS) || before.ranAtMs() == 0) {
            return running(image, now);
        }
        long elapsedMs = Math.max(0, Math.min(MOST_SECONDS_AT_ONCE * 1_000, now.toEpochMilli() - before.ranAtMs()));
        long seconds = elapsedMs / 1_000 + 1;
        boolean allWereDown =
                formedAt.filter(time -> time.toEpochMilli() > before.ranAtMs()).isPresent()
                        || seconds > 2 * NOTE_EVERY.toSeconds();
        if (!allWereDown) {
            return List.of();
        }
        long firstProducerId = image.nextProducerId() + (elapsedMs + 1_000) * Recoveries.PRODUCER_IDS_A_SECOND / 1_000;
        int epochs = (int) Math.min(seconds, MOST_SECONDS_IN_ALL - before.skippedEpochs());
        boolean isLong = seconds > LONG_STOP.toSeconds();
        Stops after = new Stops(
                now.toEpochMilli(),
                firstProducerId,
                before.skippedEpochs() + epochs,
                isLong ? (int) Math.min(MOST_SECONDS_IN_ALL, before.longSeconds() + seconds) : before.longSeconds(),
                isLong ? Recoveries.secondsAt(now) : before.lastLongEnd());
        List<MetadataEvent> events = new ArrayList<>(after.stored(image));
        events.add(new MetadataEvent.ProducerIdsAllocated(firstProducerId));
        events.add(new MetadataEvent.LeaderEpochsSkipped(epochs));
        return events;
    }
}
