package io.ottla.tier.read;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.storage.segment.OffsetAndTimestamp;
import io.ottla.storage.segment.RecordTimes;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.PageName;
import io.ottla.tier.format.Span;
import io.ottla.tier.format.Summary;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;

/** Finds records in the store by timestamp: by the manifest, then a summary, then one chunk. It waits for the store. */
final class TimeSearch {
    private final Indexes indexes;
    private final Catalog catalog;
    private final long start;
    private final long localStart;
    private Optional<OffsetAndTimestamp> found = Optional.empty();
    private long largestMs;

    /** A search from the log start on, in the entries that begin below the local start. */
    TimeSearch(Indexes indexes, TierPointer pointer, long localStart) throws IOException {
        this.indexes = indexes;
        this.catalog = indexes.catalog(pointer.manifest().orElseThrow());
        this.start = pointer.start();
        this.localStart = localStart;
    }

    /** The first record whose timestamp is at or past this one. */
    Optional<OffsetAndTimestamp> first(long timestampMs) throws IOException {
        catalog.visit(span -> isSearched(span) && span.maxTimestampMs() >= timestampMs, entry -> {
            Summary summary = indexes.summary(entry);
            for (int index = summary.chunkOf(start); index < summary.chunks().size() && found.isEmpty(); index++) {
                if (summary.chunks().get(index).batches().maxTimestampMs() >= timestampMs) {
                    found = RecordTimes.first(chunk(entry, summary, index), timestampMs, start);
                }
            }
            return found.isEmpty();
        });
        return found;
    }

    /** The first record with the largest timestamp, unless that is below {@code leastMs}. */
    Optional<OffsetAndTimestamp> largest(long leastMs) throws IOException {
        long tooEarlyMs = Math.max(0, leastMs) - 1;
        largestMs = tooEarlyMs;
        for (PageName page : catalog.manifest().pages()) {
            if (page.firstOffset() >= start && page.nextOffset() <= localStart) {
                largestMs = Math.max(largestMs, page.maxTimestampMs());
            }
        }
        catalog.visit(span -> isSearched(span) && span.maxTimestampMs() > largestMs, entry -> {
            largestMs = Math.max(largestMs, entry.firstOffset() >= start ? entry.maxTimestampMs() : largestLeft(entry));
            return true;
        });
        return largestMs == tooEarlyMs ? Optional.empty() : first(largestMs);
    }

    /** The largest timestamp of an entry whose first records are deleted. */
    private long largestLeft(Entry entry) throws IOException {
        Summary summary = indexes.summary(entry);
        int first = summary.chunkOf(start);
        long max = summary.chunks().stream()
                .skip(first + 1L)
                .mapToLong(chunk -> chunk.batches().maxTimestampMs())
                .max()
                .orElse(-1);
        return summary.chunks().get(first).batches().maxTimestampMs() > max
                ? Math.max(max, RecordTimes.largest(chunk(entry, summary, first), start))
                : max;
    }

    private boolean isSearched(Span span) {
        return span.nextOffset() > start && span.firstOffset() < localStart;
    }

    private ByteBuffer chunk(Entry entry, Summary summary, int index) throws IOException {
        Chunks one = Chunks.of(entry, summary, index, 0, 0);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(Math.toIntExact(one.bytes()));
        one.load(indexes, bytes);
        return ByteBuffer.wrap(bytes.toByteArray());
    }
}
