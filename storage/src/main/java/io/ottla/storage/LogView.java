package io.ottla.storage;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.compaction.SegmentFacts;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.epoch.EpochEndOffset;
import io.ottla.storage.epoch.EpochStart;
import io.ottla.storage.epoch.LeaderEpochs;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.OffsetAndTimestamp;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of a partition's log, published by the log's single writer and readable from any thread. It
 * stays valid until a truncation (see {@link #truncations}) or a segment deletion, which reads report as
 * {@link ReadResult.SegmentGone}.
 */
public final class LogView {
    private final long localStartOffset;
    private final long highWatermark;
    private final long lastStableOffset;
    private final long logEndOffset;
    private final SegmentView[] sealed;
    private final SegmentView active;
    private final LeaderEpochs epochs;
    private final Truncations truncationsNow;
    private final long truncations;
    private final TieredView.@Nullable Link tier;
    private final List<Hole> holes;
    private final CopiedGaps gaps;
    private final Arrivals arrivals;

    public LogView(
            long localStartOffset,
            long highWatermark,
            long lastStableOffset,
            long logEndOffset,
            SegmentView[] sealed,
            SegmentView active,
            LeaderEpochs epochs,
            Truncations truncations,
            TieredView.@Nullable Link tier,
            List<Hole> holes,
            CopiedGaps gaps,
            Arrivals arrivals) {
        this.arrivals = arrivals;
        this.gaps = gaps;
        this.holes = holes;
        this.localStartOffset = localStartOffset;
        this.tier = tier;
        this.highWatermark = highWatermark;
        this.lastStableOffset = lastStableOffset;
        this.logEndOffset = logEndOffset;
        this.sealed = sealed;
        this.active = active;
        this.epochs = epochs;
        this.truncationsNow = truncations;
        this.truncations = truncations.count();
    }

    /** First offset that may be read. */
    public long logStartOffset() {
        return logStart(localStartOffset, tier);
    }

    static long logStart(long localStart, TieredView.@Nullable Link tier) {
        return tier != null && tier.range().hasRecords() ? Math.min(tier.range().start(), localStart) : localStart;
    }

    /** First offset that may be read from the disk. The records between the log start and this are in tiered storage. */
    public long localStartOffset() {
        return localStartOffset;
    }

    /** In a compacted log, the records that superseded those in its gaps lie below this offset. */
    public long replacedBelow() {
        return Math.max(active.baseOffset(), gaps.replacedBelow());
    }

    /** The copied gaps, while the log still lacks some of the records that superseded them. */
    public Optional<CopiedGaps> openGaps() {
        return logEndOffset < gaps.replacedBelow() ? Optional.of(gaps) : Optional.empty();
    }

    /** When the late records arrived. Empty if retention goes by timestamps alone. */
    public Arrivals arrivals() {
        return arrivals;
    }

    /** Present if the log's topic is tiered. */
    public Optional<TieredView> tiered() {
        return tier == null ? Optional.empty() : Optional.of(new TieredView(this, tier));
    }

    /** The offset up to which tiered storage has the log's records; 0 if it has none of them. */
    public long storedEnd() {
        return tiered().filter(tiered -> tiered.range().hasRecords() && tiered.agrees())
                .map(tiered -> tiered.range().end())
                .orElse(0L);
    }

    /** All records below this offset are committed. */
    public long highWatermark() {
        return highWatermark;
    }

    /** The high watermark, or the first offset of the earliest undecided transaction if that is lower. */
    public long lastStableOffset() {
        return lastStableOffset;
    }

    /** The offset that the next record gets. */
    public long logEndOffset() {
        return logEndOffset;
    }

    /** The offset ranges that the log cannot serve, in order. A log with any hole is damaged. */
    public List<Hole> holes() {
        return holes;
    }

    /** Throws {@link DamagedLogException} if a hole lies in {@code [from, to)}. */
    void requireWhole(long from, long to) {
        for (Hole hole : holes) {
            if (from < hole.to() && to > hole.from()) {
                throw new DamagedLogException(hole);
            }
        }
    }

    /** The log's number of truncations when this view was made. A slice from a view with a smaller number may be stale. */
    public long truncations() {
        return truncations;
    }

    /** Bytes of all local segments. */
    public long sizeInBytes() {
        long bytes = active.size();
        for (SegmentView segment : sealed) {
            bytes += segment.size();
        }
        return bytes;
    }

    /** Estimates the bytes from this offset on. It reads no file, and assumes that the records of a segment have equal sizes. */
    public long estimateBytesFrom(long offset) {
        long bytes = 0;
        long end = logEndOffset;
        for (int i = sealed.length; i >= 0 && end > offset; i--) {
            SegmentView segment = i == sealed.length ? active : sealed[i];
            long base = segment.baseOffset();
            bytes += base >= offset ? segment.size() : (long) ((double) segment.size() * (end - offset) / (end - base));
            end = base;
        }
        return bytes;
    }

    /** The bytes of the sealed segments that tiered storage has too. */
    public long storedBytes() {
        long storedEnd = storedEnd();
        long bytes = 0;
        for (int i = 0; i < sealed.length && segment(i + 1).baseOffset() <= storedEnd; i++) {
            bytes += sealed[i].size();
        }
        return bytes;
    }

    /** The number of local segments, including the active one. */
    public int segmentCount() {
        return sealed.length + 1;
    }

    /**
     * Reads from an offset on.
     *
     * @param offset the first record wanted; the slice starts with the batch that holds it
     * @param maxBytes most bytes wanted
     * @param maxOffsetExclusive nothing from this offset on is returned: the high watermark, last stable offset or log end
     * @param minOneBatch whether the first batch is returned even when it is larger than {@code maxBytes}
     * @throws DamagedLogException if the offset lies in a hole
     */
    public ReadResult read(long offset, int maxBytes, long maxOffsetExclusive, boolean minOneBatch) {
        if (offset < logStartOffset() || offset > logEndOffset) {
            return new ReadResult.OutOfRange(logStartOffset(), logEndOffset);
        }
        if (offset < localStartOffset && offset < maxOffsetExclusive) {
            return tiered().orElseThrow().read(offset, maxBytes, maxOffsetExclusive, minOneBatch);
        }
        if (!holes.isEmpty() && offset < maxOffsetExclusive) {
            requireWhole(offset, offset + 1);
        }
        return new SliceLookup(this).read(offset, maxBytes, maxOffsetExclusive, minOneBatch);
    }

    /** Estimates, without reading a file, whether a {@link #read} below the log end offset may wait for the disk. */
    public boolean isCold(long offset) {
        int index = floorIndex(offset);
        return offset >= localStartOffset && segment(index).isCold(offset, nextOffset(index));
    }

    /**
     * Brings into the page cache whatever this {@link #read} needs; waits for the disk.
     *
     * @param committedOnly whether the reader will ask for the aborted transactions
     * @throws StorageException if the records are damaged or cannot be read
     */
    public void readAhead(long offset, int maxBytes, long maxOffsetExclusive, boolean committedOnly) {
        if (read(offset, maxBytes, maxOffsetExclusive, true) instanceof ReadResult.Read read) {
            try {
                new SliceLookup(this).readAhead(read.slice(), offset);
                if (committedOnly) {
                    abortedTransactions(offset, read.slice(), maxOffsetExclusive);
                }
            } finally {
                read.slice().release();
            }
        }
    }

    /** The offset after a segment's last record: the base offset of the next segment, or the start of a hole before it. */
    public long endOfRecords(int index) {
        long next = nextOffset(index);
        for (Hole hole : holes) {
            if (hole instanceof Hole.MissingRange && hole.to() == next) {
                return hole.from();
            }
        }
        return next;
    }

    /** The size of each local segment by its base offset, in order. */
    public SortedMap<Long, Integer> segmentBytes() {
        SortedMap<Long, Integer> bytes = new TreeMap<>();
        for (int index = 0; index <= sealed.length; index++) {
            bytes.put(segment(index).baseOffset(), segment(index).size());
        }
        return bytes;
    }

    /** Whether this view belongs to the log with this counter, and that log has not been truncated since. */
    public boolean isCurrent(Truncations ofLog) {
        return ofLog == truncationsNow && !isOutdated();
    }

    /** Whether the log was truncated since, so that its files may no longer match this view. */
    public boolean isOutdated() {
        return truncationsNow.count() != truncations;
    }

    /**
     * The first local record with at least this timestamp; empty if there is none. Reads the disk. The caller must check the offset against
     * the high watermark or the last stable offset.
     */
    public Optional<OffsetAndTimestamp> offsetForTimestamp(long timestampMs) {
        return new TimestampLookup(this).first(timestampMs).map(this::beforeHole);
    }

    /** If a hole precedes the record, the true answer may be in it. Returns the hole's start, so that a reader fails and skips nothing. */
    private OffsetAndTimestamp beforeHole(OffsetAndTimestamp found) {
        return holes.stream()
                .filter(hole -> hole.to() == found.offset())
                .findFirst()
                .map(hole -> Math.max(hole.from(), localStartOffset))
                .map(offset -> new OffsetAndTimestamp(
                        offset, found.timestampMs(), epochOf(offset).orElse(-1)))
                .orElse(found);
    }

    /** The first local record with the largest timestamp of all; empty when no record has one. Reads the disk. */
    public Optional<OffsetAndTimestamp> maxTimestamp() {
        return new TimestampLookup(this).max();
    }

    /** Where a leader epoch ends in this log (KIP-101). */
    public EpochEndOffset endOffsetForEpoch(int epoch) {
        return epochs.endOffsetFor(epoch, logEndOffset);
    }

    /** Where each known leader epoch starts, in rising order. */
    public List<EpochStart> epochStarts() {
        return epochs.starts();
    }

    /** The leader epochs of the records in {@code [from, to)}. */
    public List<EpochStart> epochStarts(long from, long to) {
        return epochs.truncateFromEnd(to).truncateFromStart(from).starts();
    }

    /**
     * Opens the segment that holds this offset, from the offset's batch to the last stable offset. Waits for the disk.
     *
     * @return empty if the log has lost that segment or was truncated
     */
    public Optional<SegmentExport> exportStable(long offset) throws IOException {
        return SegmentExport.open(this, offset, lastStableOffset, null);
    }

    /** The first offset of the active segment. No compaction has touched the records from there on. */
    public long activeBaseOffset() {
        return active.baseOffset();
    }

    /** The newest leader epoch known. */
    public OptionalInt latestEpoch() {
        return epochs.latest();
    }

    /** The leader epoch in which the record at this offset was written. */
    public OptionalInt epochOf(long offset) {
        return epochs.epochOf(offset);
    }

    /**
     * The aborted transactions with records in {@code [from, to)}. Reads the disk if there are any. Returns empty if a segment was deleted or
     * truncated meanwhile; the caller then retries with a newer view.
     *
     * @throws DamagedLogException if a transaction of the range may have ended in a hole
     */
    public Optional<List<AbortedTransaction>> abortedTransactions(long from, long to) {
        return new AbortedLookup(this).between(from, to);
    }

    /**
     * The aborted transactions from {@code from} to about the slice's end. Returns empty if a segment was deleted or truncated meanwhile.
     *
     * @param from the first record wanted
     * @param slice what was read from there
     * @param maxOffsetExclusive the upper bound of that read
     */
    public Optional<List<AbortedTransaction>> abortedTransactions(long from, LogSlice slice, long maxOffsetExclusive) {
        return new AbortedLookup(this).ofSlice(from, slice, maxOffsetExclusive);
    }

    /** The sealed segments, for planning a compaction. Reads the disk if a compaction lag is configured. */
    public List<SegmentFacts> sealedFacts(LogConfig config) throws IOException {
        List<SegmentFacts> facts = new ArrayList<>();
        for (int index = 0; index < sealed.length; index++) {
            facts.add(facts(index, config));
        }
        return facts;
    }

    SegmentFacts facts(int index, LogConfig config) throws IOException {
        SegmentView segment = sealed[index];
        long arrivedMs =
                arrivals().lastBelowMs(nextOffset(index), segment.segment().writtenMs());
        return new SegmentFacts(
                segment.baseOffset(),
                segment(index + 1).baseOffset(),
                segment.size(),
                segment.indexBytes(),
                config.maxCompactionLagMs() == Long.MAX_VALUE ? BatchHeader.NONE : segment.firstTimestampMs(),
                config.minCompactionLagMs() == 0 ? BatchHeader.NONE : Math.max(segment.newestMs(), arrivedMs));
    }

    /** How many sealed segments start below this offset. */
    public int sealedBelow(long offset) {
        int count = 0;
        while (count < sealed.length && sealed[count].baseOffset() < offset) {
            count++;
        }
        return count;
    }

    public SegmentView segment(int index) {
        return index == sealed.length ? active : sealed[index];
    }

    /** The first offset after a segment. */
    public long nextOffset(int index) {
        return index == sealed.length ? logEndOffset : segment(index + 1).baseOffset();
    }

    public LeaderEpochs epochs() {
        return epochs;
    }

    /** The last segment that starts at or before the offset, the first one if none does. */
    public int floorIndex(long offset) {
        if (offset >= active.baseOffset()) {
            return sealed.length;
        }
        int low = 0;
        int high = sealed.length;
        while (high - low > 1) {
            int middle = (low + high) >>> 1;
            if (sealed[middle].baseOffset() <= offset) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return low;
    }

    public StorageException failed(String what, Exception failure) {
        return new StorageException(folder() + ": " + what + " failed", failure);
    }

    String folder() {
        return String.valueOf(active.segment().log().path().getParent());
    }

    /**
     * Where an epoch ends, as the leader of {@code leaderEpoch} answers it. A mirror's log lacks its leader's epoch, so an epoch between the
     * log's last and the leader's ends at the log end offset.
     */
    public EpochEndOffset endOffsetAsLeader(int epoch, int leaderEpoch) {
        EpochEndOffset end = endOffsetForEpoch(epoch);
        return end.epoch() < 0 && epoch >= 0 && epoch <= leaderEpoch
                ? new EpochEndOffset(latestEpoch().orElse(epoch), logEndOffset())
                : end;
    }

    /**
     * Where an epoch ends, as the leader answers a follower whose tail may be uncommitted. If this log was copied from within a compaction
     * gap, it knows its first epoch only from the gap's end. It cannot confirm a follower's records of an older epoch there, so the answer is
     * at most the local start offset.
     */
    public EpochEndOffset endOffsetForFollower(int epoch, int leaderEpoch) {
        boolean isOlderThanAll = epoch >= 0 && epochs.size() > 0 && epoch < epochs.epoch(0);
        return isOlderThanAll && localStartOffset > 0
                ? new EpochEndOffset(epoch, Math.min(epochs.start(0), localStartOffset))
                : endOffsetAsLeader(epoch, leaderEpoch);
    }
}
