package io.ottla.web.metrics;

import java.util.List;
import java.util.Map;

/**
 * The figures of a node's tiered storage.
 *
 * @param calls by the name that Kafka's metrics begin with, such as {@code RemoteCopy}
 * @param topics the sums over the partitions that the node leads, by topic
 * @param lagMs for how long the oldest segment that the store lacks has been due
 * @param unstoredMs the age of the oldest record that the store lacks
 * @param blocked the partitions that do not copy, by reason
 * @param backupLagMs for how long the backup of a partition that the node leads has not been whole, at most
 */
public record TierStats(
        Map<String, Calls> calls,
        long copiedBytes,
        long fetchedBytes,
        Map<String, Sums> topics,
        long deleteLagSegments,
        long deleteLagBytes,
        long lagMs,
        long unstoredMs,
        Map<String, Long> blocked,
        List<Requests> requests,
        Cache cache,
        long sweptBytes,
        long backupLagMs) {

    /** Requests, and those of them that have failed. */
    public record Calls(long requests, long errors) {}

    /** What the store has of some partitions, and what it lacks. */
    public record Sums(long bytes, long entries, long lagBytes, long lagSegments) {
        /** Of both. */
        public Sums plus(Sums other) {
            return new Sums(
                    bytes + other.bytes,
                    entries + other.entries,
                    lagBytes + other.lagBytes,
                    lagSegments + other.lagSegments);
        }
    }

    /** Requests to the store. Several may have the same operation and status. */
    public record Requests(String operation, String status, long count, long nanos) {}

    /** The cache of records from the store. */
    public record Cache(long bytes, long hits, long misses) {}

    /** The sums over all topics. */
    public Sums total() {
        return topics.values().stream().reduce(new Sums(0, 0, 0, 0), Sums::plus);
    }
}
