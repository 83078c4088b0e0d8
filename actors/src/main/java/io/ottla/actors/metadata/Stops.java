package io.ottla.actors.metadata;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * When the cluster last ran, and what its starts have skipped (safety rule D1). Folders that were put back look like folders that were only
 * stopped. So every start skips what the cluster could have given out since it last ran.
 *
 * <p>The numbers are settings of a reserved topic name, which every release can replay.
 *
 * @param ranAtMs a controller notes this wall time once a minute; 0 before the first
 * @param firstProducerId the first id after the last start of the whole cluster
 * @param skippedEpochs by all starts together
 * @param longSeconds the length of all long stops together
 * @param lastLongEnd when the last long stop ended, in seconds from the start of 2026
 */
public record Stops(long ranAtMs, long firstProducerId, int skippedEpochs, int longSeconds, int lastLongEnd) {
    private static final ConfigResource PLACE = ConfigResource.topic("/stops");
    private static final List<String> NAMES =
            List.of("ran.at.ms", "first.producer.id", "skipped.epochs", "long.seconds", "last.long.end");

    /** Those that this image stores. */
    public static Stops of(MetadataImage image) {
        List<Long> stored = NAMES.stream()
                .map(name -> Long.parseLong(image.config(PLACE).getOrDefault(name, "0")))
                .toList();
        return new Stops(
                stored.get(0),
                stored.get(1),
                stored.get(2).intValue(),
                stored.get(3).intValue(),
                stored.get(4).intValue());
    }

    /** A copy which notes that the cluster ran at this later time. */
    public Stops runningAt(Instant now) {
        return new Stops(now.toEpochMilli(), firstProducerId, skippedEpochs, longSeconds, lastLongEnd);
    }

    /** The events that store what differs from the image's. */
    public List<MetadataEvent> stored(MetadataImage image) {
        List<String> values = Stream.<Number>of(ranAtMs, firstProducerId, skippedEpochs, longSeconds, lastLongEnd)
                .map(String::valueOf)
                .toList();
        return IntStream.range(0, NAMES.size())
                .filter(index -> !values.get(index).equals(image.config(PLACE).getOrDefault(NAMES.get(index), "0")))
                .<MetadataEvent>mapToObj(index ->
                        new MetadataEvent.ConfigChanged(PLACE, NAMES.get(index), Optional.of(values.get(index))))
                .toList();
    }
}
