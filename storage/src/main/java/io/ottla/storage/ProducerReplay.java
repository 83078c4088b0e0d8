package io.ottla.storage;

import io.ottla.storage.compaction.IoThrottle;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.producer.SequencedBatch;
import io.ottla.storage.producer.TransactionMarker;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.segment.SegmentGoneException;
import io.ottla.storage.segment.SegmentList;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.LongPredicate;
import org.apache.kafka.common.InvalidRecordException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Rebuilds a log's producer state from the newest intact snapshot and the batches after it. */
public final class ProducerReplay {
    private static final Logger LOG = LoggerFactory.getLogger(ProducerReplay.class);

    private final LogContext context;
    private final Path directory;

    public ProducerReplay(LogContext context, Path directory) {
        this.context = context;
        this.directory = directory;
    }

    /** The state at this offset, from the log's segments up to it. */
    public ProducerStates load(SegmentList segments, long endOffset) throws IOException {
        return load(segments, endOffset, false);
    }

    /** The hole at these offsets between two segments, with the first transaction that is open where it begins. */
    public Hole missing(SegmentList segments, long from, long to) throws IOException {
        return new Hole.MissingRange(
                from,
                to,
                load(segments, from).firstUnstableOffset(Long.MAX_VALUE).orElse(from));
    }

    /** Rebuilds the state for an open log. Throws at a damaged batch in the active segment, which a recovery then sets aside. */
    ProducerStates reload(SegmentList segments, long endOffset) throws IOException {
        return load(segments, endOffset, true);
    }

    private ProducerStates load(SegmentList segments, long endOffset, boolean checksActive) throws IOException {
        ProducerStates producers = new ProducerStates(context.options().maxReplayedProducers());
        long from = Math.max(segments.firstOffset(), restoreNewest(producers, segments.firstOffset(), endOffset));
        for (int index = segments.floorIndex(from); index < segments.size(); index++) {
            if (Math.min(endOffset, segments.nextOffset(index, endOffset)) > from
                    && segments.get(index).baseOffset() < endOffset) {
                boolean checks = checksActive && index == segments.size() - 1;
                replay(segments.get(index).view(), from, endOffset, producers, bytes -> {}, checks);
            }
        }
        return producers;
    }

    /** The state in the snapshot at exactly this offset, which must be above 0. Empty if that snapshot is missing or damaged. */
    public Optional<ProducerStates> restore(long offset) throws IOException {
        ProducerStates producers = new ProducerStates(context.options().maxReplayedProducers());
        return restoreNewest(producers, offset, offset) == offset ? Optional.of(producers) : Optional.empty();
    }

    /**
     * Ends the transactions that are open in an older snapshot, but whose markers compaction has removed since. They have no batch left:
     * compaction removes a marker only after all records of its transaction, and never passes an open transaction.
     */
    static void endCompactedTransactions(ProducerStates producers, LogView view, long cleanedTo) throws IOException {
        for (Map.Entry<Long, Long> open : producers.openTransactions().entrySet()) {
            long start = open.getValue();
            boolean isCompacted = start < cleanedTo && start >= view.segment(0).baseOffset();
            if (isCompacted && view.holes().isEmpty() && !hasBatch(view, open.getKey(), start)) {
                producers.forgetTransaction(open.getKey());
            }
        }
    }

    private static boolean hasBatch(LogView view, long producerId, long from) throws IOException {
        for (int index = view.floorIndex(from); index < view.segmentCount(); index++) {
            SegmentView segment = view.segment(index);
            OpenFile file = segment.acquire();
            try {
                BatchCursor cursor = new BatchCursor(file.channel(), 0, segment.size(), BatchCursor.SCAN_WINDOW);
                while (cursor.next()) {
                    if (cursor.producerId() == producerId && cursor.lastOffset() >= from) {
                        return true;
                    }
                }
                segment.requireIntact(cursor);
            } finally {
                file.release();
            }
        }
        return false;
    }

    public boolean hasSnapshot(long offset) throws IOException {
        return context.disk().exists(SegmentFiles.path(directory, offset, SegmentFiles.SNAPSHOT));
    }

    /** The producer state at this offset, in the snapshot format. Empty if the log has changed meanwhile. Any thread. */
    public Optional<ByteBuffer> snapshotAt(LogView view, long offset) throws IOException {
        return stateAt(view, offset, bytes -> {}).map(ProducerStates::snapshot);
    }

    /** The producer state at this offset. Empty if the log has changed meanwhile. Any thread. */
    Optional<ProducerStates> stateAt(LogView view, long offset, IoThrottle pace) throws IOException {
        try {
            ProducerStates producers = new ProducerStates(context.options().maxReplayedProducers());
            long from = view.segment(0).baseOffset();
            for (long snapshot : snapshots()) {
                Path file = SegmentFiles.path(directory, snapshot, SegmentFiles.SNAPSHOT);
                if (snapshot >= from && snapshot <= offset && producers.restore(Io.readFile(context.disk(), file))) {
                    from = snapshot;
                    break;
                }
            }
            for (int index = view.floorIndex(from); from < offset && index <= view.floorIndex(offset - 1); index++) {
                replay(view.segment(index), from, offset, producers, pace, false);
            }
            return view.isOutdated() ? Optional.empty() : Optional.of(producers);
        } catch (NoSuchFileException | SegmentGoneException meanwhile) {
            return Optional.empty();
        }
    }

    /** Writes the snapshot at this offset from the batches, durably, unless it exists. */
    void requireSnapshot(LogView view, long offset) throws IOException {
        Path file = SegmentFiles.path(directory, offset, SegmentFiles.SNAPSHOT);
        Optional<ByteBuffer> missing = context.disk().exists(file) ? Optional.empty() : snapshotAt(view, offset);
        if (missing.isPresent()) {
            AtomicFile.replaceDurably(context.disk(), directory, file, missing.get());
        }
    }

    /** Deletes the snapshots above this offset, because the batches that they cover may be gone. */
    public void deleteSnapshotsAfter(long offset) throws IOException {
        deleteSnapshots(snapshot -> snapshot > offset);
    }

    public void deleteSnapshots(LongPredicate which) throws IOException {
        for (long snapshot : snapshots()) {
            if (which.test(snapshot)) {
                context.disk().delete(SegmentFiles.path(directory, snapshot, SegmentFiles.SNAPSHOT));
            }
        }
    }

    /** Deletes the snapshots that clean shutdowns have left within segments, except the newest snapshot. */
    public void deleteOldSnapshots(SortedSet<Long> found, SegmentList segments) throws IOException {
        Set<Long> old = new HashSet<>(found);
        if (!found.isEmpty()) {
            old.remove(found.last());
        }
        for (int index = 0; index < segments.size(); index++) {
            old.remove(segments.get(index).baseOffset());
        }
        for (long snapshot : old) {
            context.disk().delete(SegmentFiles.path(directory, snapshot, SegmentFiles.SNAPSHOT));
        }
    }

    public void writeSnapshot(ProducerStates producers, long offset) throws IOException {
        AtomicFile.replace(
                context.disk(), SegmentFiles.path(directory, offset, SegmentFiles.SNAPSHOT), producers.snapshot());
    }

    /** Applies the cursor's batch to the producer state, and returns the transaction that it aborts, if any. */
    public static Optional<AbortedTransaction> apply(BatchCursor cursor, ProducerStates producers) throws IOException {
        if (cursor.producerId() < 0) {
            return Optional.empty();
        }
        if (!cursor.isControl()) {
            producers.append(SequencedBatch.read(cursor.headerBytes(), 0));
            return Optional.empty();
        }
        Optional<TransactionMarker> marker = marker(cursor);
        Optional<AbortedTransaction> aborted = marker.flatMap(producers::abortedBy);
        marker.ifPresent(producers::append);
        return aborted;
    }

    /** The marker in the control batch under the cursor. */
    static Optional<TransactionMarker> marker(BatchCursor cursor) throws IOException {
        try {
            return TransactionMarker.read(cursor.batchBytes(), 0);
        } catch (InvalidRecordException malformed) {
            throw new StorageException(String.valueOf(malformed.getMessage()), malformed);
        }
    }

    /** Skips snapshots below the first segment: the batches that ended their transactions may be gone. */
    private long restoreNewest(ProducerStates producers, long firstOffset, long endOffset) throws IOException {
        for (long snapshot : snapshots()) {
            if (snapshot >= firstOffset && snapshot <= endOffset) {
                Path file = SegmentFiles.path(directory, snapshot, SegmentFiles.SNAPSHOT);
                ByteBuffer content = Io.readFile(context.disk(), file);
                if (producers.restore(content)) {
                    return snapshot;
                }
                LOG.warn("{}: damaged snapshot; deleting it and rebuilding the producer state from the log", file);
                context.disk().delete(file);
            }
        }
        return 0;
    }

    /** The offsets of the snapshot files, newest first. */
    private List<Long> snapshots() throws IOException {
        return context.disk().names(directory).stream()
                .map(name -> SegmentFiles.offset(name, SegmentFiles.SNAPSHOT))
                .filter(offset -> offset.isPresent())
                .map(offset -> offset.getAsLong())
                .sorted(Comparator.reverseOrder())
                .toList();
    }

    private static void replay(
            SegmentView segment, long from, long endOffset, ProducerStates producers, IoThrottle pace, boolean checks)
            throws IOException {
        OpenFile file = segment.acquire();
        try {
            int start = segment.positionOf(file.channel(), from);
            BatchCursor cursor = new BatchCursor(file.channel(), start, segment.size(), BatchCursor.SCAN_WINDOW)
                    .skipping(segment.holes());
            while (cursor.next() && cursor.baseOffset() < endOffset) {
                if (checks && !cursor.crcMatches()) {
                    throw new StorageException(segment.segment().log().path()
                            + ": wrong checksum of the batch at position " + cursor.position());
                }
                apply(cursor, producers);
                pace.moved(cursor.sizeInBytes());
                if (cursor.lastOffset() + 1 == endOffset) {
                    // What follows may be a partial batch of a shortened file.
                    return;
                }
            }
            segment.requireIntact(cursor);
        } finally {
            file.release();
        }
    }
}
