package io.ottla.actors.controller.state;

import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Gives each cluster producer ids of its own (safety rule L8). Otherwise a former mirror could take a new producer's
 * first batch for a duplicate of a copied one, and acknowledge it without writing it.
 */
public final class ProducerIdRange {

    /** Ids below this belong to Apache Kafka and to clusters that have not drawn a range. */
    private static final long FIRST_START = 1L << 42;

    /** Leaves 2^42 ids below 2^53, above which JavaScript and many JSON tools round numbers. */
    private static final long LAST_START = (1L << 53) - FIRST_START;

    private ProducerIdRange() {}

    /**
     * The event that moves the next producer id into a random range; none if that has happened already. Every release can read the event.
     */
    public static List<MetadataEvent> drawnIfMissing(MetadataImage image, RandomGenerator random) {
        if (image.nextProducerId() >= FIRST_START) {
            return List.of();
        }
        long start = random.nextLong(FIRST_START, LAST_START);
        return List.of(new MetadataEvent.ProducerIdsAllocated(start));
    }
}
