package io.ottla.actors.metadata;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * How often the cluster has gone back in time, and when it did so last (safety rule D1). What it skips grows with that time. So a second
 * restore of one backup skips what the first has given out, although it knows nothing of it.
 *
 * <p>The numbers are settings of a reserved topic name, which every release can replay.
 *
 * @param seconds the time of the last one, from the start of 2026; it never falls
 * @param firstProducerId the first id after the last one; the logs may know higher epochs of lower ids than their coordinators do
 */
public record Recoveries(int count, int seconds, long firstProducerId) {

    private static final ConfigResource PLACE = ConfigResource.topic("/recoveries");
    private static final String COUNT = "count";
    private static final String SECONDS = "seconds";
    private static final String SCHEMA_IDS = "schema.ids";
    private static final String FIRST_PRODUCER_ID = "first.producer.id";
    private static final Instant COUNTED_FROM = Instant.parse("2026-01-01T00:00:00Z");

    /** A wrong clock must not use up epochs and schema ids. */
    private static final int MAX_SECONDS = 1_000_000_000;

    private static final long SCHEMA_IDS_EACH = 1_000_000;

    /** A cluster is taken to give out fewer. */
    public static final long PRODUCER_IDS_A_SECOND = 10_000;

    /** Those that this image stores. */
    public static Recoveries of(MetadataImage image) {
        Map<String, String> stored = image.config(PLACE);
        return new Recoveries(
                Integer.parseInt(stored.getOrDefault(COUNT, "0")),
                Integer.parseInt(stored.getOrDefault(SECONDS, "0")),
                Long.parseLong(stored.getOrDefault(FIRST_PRODUCER_ID, "0")));
    }

    /** These and one more, after which producer ids begin at this one or above. */
    public Recoveries and(Instant now, long leastProducerId) {
        int last = Math.max(seconds, secondsAt(now));
        return new Recoveries(count + 1, last, leastProducerId + (last - seconds) * PRODUCER_IDS_A_SECOND);
    }

    /** A time in seconds from the start of 2026. */
    public static int secondsAt(Instant time) {
        return (int) Math.max(
                0, Math.min(MAX_SECONDS, Duration.between(COUNTED_FROM, time).toSeconds()));
    }

    /** The events that store these. */
    public List<MetadataEvent> stored() {
        return List.of(
                new MetadataEvent.ConfigChanged(PLACE, COUNT, Optional.of(String.valueOf(count))),
                new MetadataEvent.ConfigChanged(PLACE, SECONDS, Optional.of(String.valueOf(seconds))),
                new MetadataEvent.ConfigChanged(
                        PLACE, FIRST_PRODUCER_ID, Optional.of(String.valueOf(firstProducerId))));
    }

    /** Whether the last one came after this time. */
    public boolean happenedSince(Instant time) {
        return count > 0 && COUNTED_FROM.plusSeconds(seconds).isAfter(time);
    }

    /** New schemas get ids above this one; 0 for a cluster that has neither gone back nor lost its registry's topic. */
    public static int skippedSchemaIds(MetadataImage image) {
        return Math.max(
                of(image).skippedSchemaIds(),
                Integer.parseInt(image.config(PLACE).getOrDefault(SCHEMA_IDS, "0")));
    }

    /** The event that skips the ids of a registry whose topic is deleted. Records may still name them. */
    public static MetadataEvent withoutSchemas(MetadataImage image) {
        long used = Math.max(
                skippedSchemaIds(image),
                secondsAt(Instant.ofEpochMilli(Stops.of(image).ranAtMs())));
        return new MetadataEvent.ConfigChanged(
                PLACE, SCHEMA_IDS, Optional.of(String.valueOf(Math.min(MAX_SECONDS, used + SCHEMA_IDS_EACH))));
    }

    private int skippedSchemaIds() {
        return (int) Math.min(Integer.MAX_VALUE, seconds + count * SCHEMA_IDS_EACH);
    }
}
