package io.ottla.web.metrics;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What a node has done for share groups since it started, and how the share partitions that it leads stand.
 *
 * @param verdicts acknowledged records by Kafka's name of the type, such as {@code Accept}
 * @param lockTimeouts records whose lock has expired
 * @param loads how often a share partition has loaded its state
 * @param partitions those that members use or that owe dead letters
 */
public record ShareStats(
        Traffic traffic,
        Map<String, Traffic> trafficByTopic,
        Sessions sessions,
        Map<String, Long> verdicts,
        long lockTimeouts,
        long loads,
        long loadTimeMs,
        Letters letters,
        Map<String, Letters> lettersByGroup,
        StateWrites stateWrites,
        List<Partition> partitions) {
    /** All requests of a kind, and those of them that failed. */
    public record Calls(long total, long failed) {}

    /** The members' requests. A fetch that carries acknowledgements counts as both. */
    public record Traffic(Calls fetches, Calls acknowledgements) {}

    /** The records written to dead-letter topics, and the writes. */
    public record Letters(long records, Calls writes) {}

    /** The writes that the share coordinators have accepted. The durations are of the last minute, and NaN if it had none. */
    public record StateWrites(long total, double meanMs, double maxMs) {}

    /** The open share sessions, the partitions that they fetch from, and the sessions that have ended. */
    public record Sessions(int open, long partitions, long ended) {}

    /**
     * One share partition. Its counts are 0 while its state is not loaded.
     *
     * @param inFlight the offsets from the start offset to the last one delivered
     * @param runs how many stretches with equal states those form
     * @param held the records that members hold now
     * @param deadLettersWaiting failed records that are not in the dead-letter topic yet
     * @param deadLettersWritten since its state was loaded
     * @param lockTimeouts records whose lock has expired since then
     * @param acquisitions fetches that have acquired records since then
     * @param stall why it stands still, if it does
     */
    public record Partition(
            String group,
            String topic,
            int partition,
            long inFlight,
            int runs,
            long held,
            long deadLettersWaiting,
            long deadLettersWritten,
            long lockTimeouts,
            long acquisitions,
            long acquiredRecords,
            @Nullable String stall) {
        /** By group, topic and number. */
        public static final Comparator<Partition> ORDER = Comparator.comparing(Partition::group)
                .thenComparing(Partition::topic)
                .thenComparingInt(Partition::partition);
    }
}
