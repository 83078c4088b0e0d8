package io.ottla.storage.cleaning;

import io.ottla.storage.LogContext;
import io.ottla.storage.LogState;
import io.ottla.storage.LogView;
import io.ottla.storage.ProducerReplay;
import io.ottla.storage.SegmentSurvey;
import io.ottla.storage.TransactionIndexCheck;
import io.ottla.storage.batch.StoredRecords;
import io.ottla.storage.compaction.Cleanable;
import io.ottla.storage.compaction.CompactionFilter;
import io.ottla.storage.compaction.CompactionOptions;
import io.ottla.storage.compaction.IoThrottle;
import io.ottla.storage.compaction.OffsetMap;
import io.ottla.storage.compaction.SegmentFacts;
import io.ottla.storage.compaction.SegmentGroups;
import io.ottla.storage.compaction.TransactionTracker;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.ForceFailedException;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.producer.LastOfProducer;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.segment.SegmentGoneException;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One compaction of a log, created by {@code PartitionLog.startCompaction}. It runs on a cleaner thread while the log's owner keeps
 * appending. Only the owner swaps the new segments in.
 *
 * <pre>
 *  1. keys of the dirty records -> map            [ clean | dirty | active ]
 *  2. all segments below, in groups, through the map -> new segments
 *  3. each, when it is on disk, takes the place of its group
 * </pre>
 */
public final class LogCompaction {
    private static final Logger LOG = LoggerFactory.getLogger(LogCompaction.class);
    private static final AtomicLong NUMBERS = new AtomicLong();

    private final LogContext context;
    private final Path directory;
    private final LogView view;
    private final LogConfig config;
    private final Cleanable cleanable;
    private final Map<Long, LastOfProducer> producers;
    private final long nowMs;
    private final long flushedOffset;

    /** The unique suffix of this compaction's files. The log may be deleted meanwhile, and a new compacted log may reuse its folder. */
    private final String suffix = "." + NUMBERS.incrementAndGet() + SegmentFiles.CLEANED;

    private volatile boolean foundDiskFull;
    private boolean keepsDeletions;
    private long stampMs;

    public LogCompaction(LogState log, Cleanable cleanable, long nowMs) {
        this.context = log.context;
        this.directory = log.directory;
        this.view = log.view();
        this.config = log.config;
        this.cleanable = cleanable;
        this.producers = log.producers.last();
        this.nowMs = nowMs;
        this.stampMs = nowMs;
        this.flushedOffset = log.flush.recoveryPoint();
    }

    /** The part of the log that this compaction covers. */
    public Cleanable cleanable() {
        return cleanable;
    }

    /** Makes {@link #run} keep all tombstones, transaction markers and starts of leader epochs, because another replica may lack them. */
    public void keepDeletions() {
        keepsDeletions = true;
    }

    /** Makes {@link #run} count new delete horizons from this time. Horizons from a slow clock would expire once it is corrected. */
    public void stampFrom(long timeMs) {
        stampMs = timeMs;
    }

    /** Whether {@link #run} ended early because the disk was full. */
    public boolean foundDiskFull() {
        return foundDiskFull;
    }

    void diskIsFull() {
        foundDiskFull = true;
    }

    public String suffix() {
        return suffix;
    }

    public long truncations() {
        return view.truncations();
    }

    /** The base offset of the log's first segment when the compaction began. */
    long firstOffset() {
        return view.segment(0).baseOffset();
    }

    /**
     * Runs the compaction. Call once. If it throws, the log is unchanged or partly compacted, and the next attempt or opening deletes
     * leftover files. Throws {@link StorageException} at a damaged batch or when the disk fails.
     */
    public CompactionResult run(CompactionOptions options, IoThrottle pace, CompactionOwner owner) {
        if (cleanable.dirtyBytes() == 0) {
            return new CompactionResult(false, cleanable.firstDirty(), 0, 0, 0, 0, 0);
        }
        try (BufferSupplier buffers = BufferSupplier.create()) {
            return compact(options, pace, owner, buffers);
        } catch (SegmentGoneException gone) {
            return nothingDone();
        } catch (StorageException failure) {
            if (!isDeleted() || failure instanceof ForceFailedException) {
                throw failure;
            }
            // The log was deleted: its folder was renamed, so its files cannot be found.
            return nothingDone();
        } catch (IOException failure) {
            if (isDeleted()) {
                return nothingDone();
            }
            if (!DiskErrors.isOutOfSpace(failure)) {
                throw new StorageException(directory + ": compacting the log failed", failure);
            }
            diskIsFull();
            LOG.warn("{}: no space left on the disk to compact the log; retrying later", directory);
            return nothingDone();
        }
    }

    private boolean isDeleted() {
        return view.segment(view.segmentCount() - 1).segment().log().isGone();
    }

    private CompactionResult nothingDone() {
        return new CompactionResult(true, cleanable.firstDirty(), 0, 0, 0, 0, 0);
    }

    private CompactionResult compact(
            CompactionOptions options, IoThrottle pace, CompactionOwner owner, BufferSupplier buffers)
            throws IOException {
        long from = cleanable.firstDirty();
        List<AbortedTransaction> aborted = view.abortedTransactions(firstOffset(), cleanable.endOffset())
                .orElseThrow(() -> new SegmentGoneException(firstOffset()));
        OffsetMap map = OffsetMap.create(
                options.mapBytes(),
                options.mapLoadFactor(),
                config.compactionVersions(),
                cleanable.endOffset() - from,
                new SecureRandom());
        StoredRecords records = new StoredRecords(buffers, config.maxDecompressedBytes());
        SegmentScan scan = new SegmentScan(view, pace);
        KeyCollector keys = new KeyCollector(scan, map, records);
        List<SegmentView> segments = segmentsBelow(cleanable.endOffset());
        // An abort marker below the dirty part is not read, so its producer's later records would count as aborted.
        List<AbortedTransaction> abortedInDirty = aborted.stream()
                .filter(transaction -> transaction.lastOffset() >= from)
                .toList();
        long end = keys.collectDirty(
                segments.subList(view.floorIndex(from), segments.size()), from, cleanable.endOffset(), abortedInDirty);
        if (config.compactionVersions() > 1) {
            keys.collectClean(segmentsBelow(from), from, aborted);
        }
        if (keys.sawTransaction() || !aborted.isEmpty()) {
            checkTransactionIndexes(from, end, pace);
        }
        forceWhatWasRead();
        TransactionTracker transactions = new TransactionTracker(aborted, from);
        CompactionFilter filter = new CompactionFilter(
                nowMs, stampMs + config.deleteRetentionMs(), from, !keepsDeletions, map, transactions, producers);
        SegmentRewrite rewrite = new SegmentRewrite(
                context, directory, suffix, config, scan, pace, filter, transactions, records, options.bufferBytes());
        return replaceAll(rewrite, filter, map, end, owner);
    }

    /** A wrong transaction index would let aborted records supersede committed ones, or hide committed ones (safety rule R11). */
    private void checkTransactionIndexes(long from, long end, IoThrottle pace) throws IOException {
        ProducerReplay replay = new ProducerReplay(context, directory);
        boolean awaitsMarker = false;
        for (int index = 0; index < view.segmentCount(); index++) {
            SegmentView segment = view.segment(index);
            boolean isDirty = view.nextOffset(index) > from && segment.baseOffset() < end;
            if (isDirty
                    || awaitsMarker
                    || segment.abortedTransactions().stream().anyMatch(one -> one.firstOffset() < end)) {
                TransactionIndexCheck check = new TransactionIndexCheck(replay, view, segment, from, pace);
                if (!SegmentSurvey.visitAll(view, index, pace, check) || check.isInconclusive() || check.isWrong()) {
                    throw view.isOutdated() || segment.segment().log().isGone()
                            ? new SegmentGoneException(segment.baseOffset())
                            : new StorageException(segment.segment().aborted().path()
                                    + ": the batches do not confirm the transaction index");
                }
                awaitsMarker = view.nextOffset(index) >= end && check.isOpenBelow(end);
            }
        }
    }

    /** Fsyncs the records and markers that make older records obsolete. Otherwise a power failure could lose both old and new. */
    private void forceWhatWasRead() throws IOException {
        for (int index = view.floorIndex(flushedOffset); index < view.segmentCount(); index++) {
            SegmentView segment = view.segment(index);
            OpenFile file = segment.acquire();
            try {
                file.force();
            } catch (IOException failure) {
                throw new ForceFailedException(
                        segment.segment().log().path() + ": fsync before compaction failed", failure);
            } finally {
                file.release();
            }
        }
        context.disk().syncDirectory(directory);
    }

    private CompactionResult replaceAll(
            SegmentRewrite rewrite, CompactionFilter filter, OffsetMap map, long end, CompactionOwner owner)
            throws IOException {
        long before = 0;
        long after = 0;
        boolean valid = true;
        for (List<SegmentView> group : groups(end)) {
            CompactedSegment compacted = new CompactedSegment(
                    this, group.stream().map(SegmentView::segment).toList(), rewrite.rewrite(group));
            valid = owner.replace(compacted);
            if (!valid) {
                compacted.discard(context.disk(), directory);
                break;
            }
            // A later segment may drop a tombstone only once the removal of the records that it deletes is durable.
            context.disk().syncDirectory(directory);
            before += group.stream().mapToLong(SegmentView::size).sum();
            after += compacted.bytes();
        }
        if (filter.recordsWithoutKey() > 0) {
            LOG.warn("{}: dropped {} records without a key", directory, filter.recordsWithoutKey());
        }
        if (valid) {
            owner.finish(this, end);
            context.checkpoints().writeCleaned();
        }
        return new CompactionResult(
                !valid,
                valid ? end : cleanable.firstDirty(),
                before,
                after,
                filter.recordsRead(),
                map.keys(),
                filter.recordsWithoutKey());
    }

    private List<List<SegmentView>> groups(long end) throws IOException {
        List<SegmentView> segments = segmentsBelow(end);
        List<SegmentFacts> facts = view.sealedFacts(config).subList(0, segments.size());
        List<List<SegmentView>> groups = new ArrayList<>();
        int first = 0;
        for (int size : SegmentGroups.sizes(facts, config)) {
            groups.add(segments.subList(first, first + size));
            first += size;
        }
        return groups;
    }

    private List<SegmentView> segmentsBelow(long offset) {
        return IntStream.range(0, view.sealedBelow(offset))
                .mapToObj(view::segment)
                .toList();
    }
}
