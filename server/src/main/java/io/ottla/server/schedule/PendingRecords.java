package io.ottla.server.schedule;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the scheduled records that are pending, by their time.
 *
 * @param total how many there are on all pages
 * @param next the query parameter {@code after} of the next page; null on the last
 */
public record PendingRecords(
        long total, List<Pending> records, @Nullable String next) {
    /** Where a node's HTTP port serves them. */
    public static final String PATH = "/scheduled";

    /**
     * One record.
     *
     * @param number its offset in the topic of scheduled records
     * @param problem why its topic has not taken it
     */
    public record Pending(
            long number,
            String topic,
            @Nullable String id,
            String deliverAt,
            String writer,
            int bytes,
            @Nullable String problem) {}
}
