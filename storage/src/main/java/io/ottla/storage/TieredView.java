package io.ottla.storage;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.epoch.EpochStart;
import io.ottla.storage.segment.OffsetAndTimestamp;
import io.ottla.storage.segment.SegmentGoneException;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** The side of a {@link LogView} that concerns tiered storage. Immutable; any thread. */
public final class TieredView {
    private final LogView view;
    private final Link link;

    /** What the views of a tiered log share. */
    record Link(TieredRange range, LogConfig config, ProducerReplay replay) {}

    TieredView(LogView view, Link link) {
        this.view = view;
        this.link = link;
    }

    /** What the store holds. */
    public TieredRange range() {
        return link.range();
    }

    /** The log's settings. */
    public LogConfig config() {
        return link.config();
    }

    /** Whether the local log has had the store's last record, by offset and epoch, so that it continues the store (safety rule T7). */
    public boolean agrees() {
        TieredRange range = link.range();
        if (!range.hasRecords()) {
            return true;
        }
        if (view.logEndOffset() < range.end()) {
            return false;
        }
        OptionalInt epoch = view.epochOf(range.end() - 1);
        long localStart = view.localStartOffset();
        if (epoch.isPresent() || localStart < range.end()) {
            return epoch.orElse(-1) == range.lastEpoch();
        }
        // The older epochs are lost. An empty log without them is left by a rebuild that a crash has interrupted.
        return localStart == view.logEndOffset()
                ? localStart > range.end()
                : view.epochOf(localStart).orElse(Integer.MAX_VALUE) >= range.lastEpoch();
    }

    /** The size of the active segment. */
    public long activeBytes() {
        return view.segment(view.segmentCount() - 1).size();
    }

    /** The local segments, the active one last. Empty if one was deleted meanwhile. Reads an index once for each older segment. */
    public Optional<List<LocalSegment>> segments() {
        List<LocalSegment> segments = new ArrayList<>(view.segmentCount());
        try {
            for (int index = 0; index < view.segmentCount(); index++) {
                SegmentView one = view.segment(index);
                long arrivedMs = view.arrivals()
                        .lastBelowMs(view.nextOffset(index), one.segment().writtenMs());
                segments.add(new LocalSegment(
                        one.baseOffset(),
                        view.nextOffset(index),
                        one.size(),
                        Math.max(one.newestMs(), arrivedMs),
                        begunMs(index),
                        one.segment().writtenMs()));
            }
            return Optional.of(segments);
        } catch (SegmentGoneException meanwhile) {
            return Optional.empty();
        } catch (IOException failure) {
            throw view.failed("reading the timestamps of segments", failure);
        }
    }

    /** Estimates when the segment's first record was written. Reads the file only for a segment that the store lacks. */
    private long begunMs(int index) throws IOException {
        SegmentView one = view.segment(index);
        return one.size() == 0 || view.nextOffset(index) <= range().end()
                ? one.segment().createdMs()
                : one.segment()
                        .begunMs(
                                index == 0
                                        ? 0
                                        : view.segment(index - 1).segment().writtenMs());
    }

    /** Call after {@link #segments} has failed. Returns the unreadable segment's offset, or the local start offset if none fails now. */
    public long firstUnreadable() {
        for (int index = 0; index < view.segmentCount(); index++) {
            try {
                var _ = view.segment(index).newestMs();
            } catch (IOException | StorageException | SegmentGoneException failure) {
                return view.segment(index).baseOffset();
            }
        }
        return view.localStartOffset();
    }

    /**
     * Opens the sealed segment that holds this offset, from the offset's batch on. Waits for the disk.
     *
     * @return empty if the log has lost that segment or was truncated
     */
    public Optional<SegmentExport> export(long offset) throws IOException {
        int index = view.floorIndex(offset);
        if (offset < view.localStartOffset() || index == view.segmentCount() - 1) {
            throw new IllegalArgumentException("offset " + offset + " lies in no sealed segment");
        }
        return SegmentExport.open(view, offset, Long.MAX_VALUE, link.replay());
    }

    /** The leader epochs of the records in {@code [from, to)}. */
    public List<EpochStart> epochs(long from, long to) {
        return view.epochStarts(from, to);
    }

    /** What a copy of the local segments must know of the records before them. Empty if the log has changed meanwhile. */
    public Optional<Handover> handoverAtLocalStart() {
        long start = view.localStartOffset();
        try {
            return link.replay()
                    .snapshotAt(view, start)
                    .map(producers -> new Handover(start, epochs(0, start), producers, List.of()));
        } catch (IOException failure) {
            throw view.failed("reading the producers at offset " + start, failure);
        }
    }

    /**
     * Finds the first record in tiered storage with at least this timestamp. Its result takes precedence over the local one. Call
     * {@link LogView#offsetForTimestamp} first, on this view or an older one, so that neither search misses a segment that is trimmed
     * meanwhile.
     */
    public CompletionStage<Optional<OffsetAndTimestamp>> offsetForTimestamp(long timestampMs) {
        return view.localStartOffset() == view.logStartOffset()
                ? CompletableFuture.completedFuture(Optional.empty())
                : range().records().offsetForTimestamp(timestampMs, view.localStartOffset());
    }

    /** Finds the record in tiered storage with the largest timestamp, unless that is below {@code leastMs}, the largest local one. */
    public CompletionStage<Optional<OffsetAndTimestamp>> maxTimestamp(long leastMs) {
        return view.localStartOffset() == view.logStartOffset()
                ? CompletableFuture.completedFuture(Optional.empty())
                : range().records().maxTimestamp(leastMs, view.localStartOffset());
    }

    /** Reads an offset between the log start offset and the local start offset. */
    ReadResult read(long offset, int maxBytes, long maxOffsetExclusive, boolean minOneBatch) {
        TieredRange range = link.range();
        long localStart = view.localStartOffset();
        return offset < range.end()
                ? range.records().read(offset, maxBytes, maxOffsetExclusive, minOneBatch, localStart)
                : new ReadResult.Unavailable("the store ends at offset " + range.end()
                        + ", and the local log begins at offset " + localStart);
    }
}
