package io.ottla.console.records;

import io.ottla.http.rest.search.BoundedRanges;
import io.ottla.records.search.Range;
import io.ottla.records.search.RecordFilter;
import io.ottla.records.search.TopicSearch;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * One step of a search in order of time. From {@code newest} and {@code end} it returns the latest matches after the cursor, newest
 * first, and skips those that do not fit. {@code older} goes on backwards from there. From other places it goes forwards.
 *
 * @param cursor where an earlier step ended; it overrides {@code from} and {@code at}
 * @param until where a search forwards ends, so that it does not chase a busy topic
 */
public record RecordSearch(String from, long at, Cursor cursor, Cursor until, RecordFilter filter, int limit) {
    private static final Duration STEP = Duration.ofSeconds(2);

    /** A step over many partitions may need longer to pass any record. */
    private static final Duration LONGEST_STEP = Duration.ofSeconds(15);

    /**
     * Where a step has ended.
     *
     * @param until the ends of the partitions, for the next step
     * @param older the cursor for {@code from=older}
     * @param skipped offsets between the cursor and the oldest match that were not searched
     * @param remaining offsets that further steps can search
     * @param deleted offsets between the cursor and the start of the log, which a search forwards has missed
     */
    public record Progress(
            String cursor,
            String until,
            String older,
            boolean more,
            long scanned,
            long skipped,
            long remaining,
            long deleted) {}

    /** The matches of a step. */
    public record Step(List<ConsumerRecord<byte[], byte[]>> matches, Progress progress) {}

    /** Searches what lies before the first open transaction. */
    public Step run(BoundedRanges reader, LogRanges stable) {
        boolean tail = isTail();
        boolean older = from.equals("older");
        Map<TopicPartition, Range> ranges = new HashMap<>();
        Map<TopicPartition, Long> starts =
                from.equals("timestamp") ? RecordTimes.starts(reader, stable, at, cursor) : stable.locate(from, at);
        stable.ends()
                .keySet()
                .forEach(partition ->
                        ranges.put(partition, range(stable, partition, starts.getOrDefault(partition, 0L))));
        TopicSearch search = new TopicSearch(reader, ranges, tail || older, filter);
        List<ConsumerRecord<byte[], byte[]>> matches = step(search, reader);
        Map<TopicPartition, Range> rest = search.rest();
        long before = rest.entrySet().stream()
                .mapToLong(one -> one.getValue().until() - stable.clamp(one.getKey(), 0))
                .sum();
        Cursor next = tail ? cursor.with(ranges, Range::until) : cursor.with(rest, older ? Range::until : Range::from);
        return new Step(
                matches,
                new Progress(
                        next.text(),
                        until.with(ranges, Range::until).text(),
                        tail || older ? cursor.with(rest, Range::until).text() : "",
                        !tail && search.remaining() > 0,
                        search.scanned(),
                        tail ? search.remaining() : 0,
                        tail ? before : search.remaining(),
                        tail || older ? 0 : deleted(stable)));
    }

    private long deleted(LogRanges logs) {
        return logs.starts().entrySet().stream()
                .mapToLong(start -> Math.max(
                        0,
                        Math.min(start.getValue(), until.at(start.getKey(), Long.MAX_VALUE))
                                - cursor.at(start.getKey(), start.getValue())))
                .sum();
    }

    /** The ranges up to each partition's first record at or after a time. */
    public LogRanges before(BoundedRanges reader, LogRanges logs, long timeMs) {
        return RecordTimes.before(reader, logs, timeMs, isTail() ? cursor : until);
    }

    private boolean isTail() {
        return from.equals("newest") || from.equals("end");
    }

    private Range range(LogRanges logs, TopicPartition partition, long start) {
        long end = logs.end(partition);
        return from.equals("older")
                ? new Range(start, logs.clamp(partition, cursor.at(partition, end)))
                : new Range(
                        logs.clamp(partition, cursor.at(partition, start)),
                        logs.clamp(partition, until.at(partition, end)));
    }

    private List<ConsumerRecord<byte[], byte[]>> step(TopicSearch search, BoundedRanges reader) {
        long began = System.nanoTime();
        long before = search.remaining();
        List<ConsumerRecord<byte[], byte[]>> matches = search.next(limit, () -> {
            Duration taken = Duration.ofNanos(System.nanoTime() - began);
            return taken.compareTo(search.remaining() < before ? STEP : LONGEST_STEP) > 0;
        });
        if (before > 0 && search.remaining() == before) {
            throw reader.whyNothing("The partitions' leaders do not answer in time; retry, or choose one partition");
        }
        return matches;
    }
}
