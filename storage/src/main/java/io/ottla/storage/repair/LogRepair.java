package io.ottla.storage.repair;

import io.ottla.storage.LogCuts;
import io.ottla.storage.LogState;
import io.ottla.storage.LogView;
import io.ottla.storage.SegmentSurvey;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.cleaning.CompactedSegment;
import io.ottla.storage.compaction.IoThrottle;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.disk.Io;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.loading.SegmentIndexer;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.Hole.DamagedBytes;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.segment.SegmentGoneException;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Checks the segments of a log, and fills its holes from other replicas (safety rule R11). It removes no record: it only overwrites damaged
 * bytes and adds missing segments. It runs on its own thread, and the log's owner applies each change.
 */
public final class LogRepair {
    private static final int MAX_SEGMENT_BYTES = 1 << 30;
    private static final AtomicLong NUMBERS = new AtomicLong();

    private final LogState log;
    private final Owner owner;
    private final IoThrottle pace;
    private final List<IndexFault> indexFaults = new ArrayList<>();

    /** The log's single writer. */
    public interface Owner {
        /** Calls {@code PartitionLog.applyRepair} on its thread, and waits for the result. */
        boolean applyRepair(RepairChange change);
    }

    /** Another replica of the partition. */
    public interface Source {
        /** Returns committed batches, starting with the one that holds this offset; none if the replica cannot serve them now. */
        ByteBuffer read(long offset);
    }

    /** The result of an attempt to fill a hole. */
    public enum Outcome {
        FILLED,
        /** The replicas have not served the whole hole, or the log has changed meanwhile. */
        NOT_YET,
        /**
         * The log must be copied again: the other replicas hold different batches, the disk does not keep the repaired bytes, or the
         * transactions after the hole were indexed without those in it.
         */
        NEEDS_COPY
    }

    public LogRepair(LogState log, Owner owner, IoThrottle pace) {
        this.log = log;
        this.owner = owner;
        this.pace = pace;
    }

    /**
     * Checks the local segment that holds this offset, and replaces its known holes by those found. Returns those above the log start offset.
     * In a log without holes it also rebuilds wrong indexes and leader epochs, see {@link #indexFaults}.
     */
    public List<Hole> check(long offset) {
        LogView view = log.view();
        int index = view.floorIndex(offset);
        SegmentView segment = view.segment(index);
        try {
            IndexRepair indexes = new IndexRepair(log, view, index, owner, pace);
            List<DamagedBytes> found = findHoles(segment, view.endOfRecords(index), indexes);
            if (found.isEmpty() && view.holes().isEmpty()) {
                if (indexes.seal()) {
                    return check(segment.baseOffset());
                }
                indexFaults.addAll(indexes.rebuild());
            }
            boolean holds = found.equals(segment.holes())
                    || owner.applyRepair(
                            new RepairChange(view, !found.isEmpty(), writer -> writer.noteHoles(segment, found)));
            // A truncation or a deletion during the check looks like damage.
            return holds || (!view.isOutdated() && !segment.segment().log().isGone())
                    ? found.stream()
                            .filter(hole -> hole.to() > view.logStartOffset())
                            .map(Hole.class::cast)
                            .toList()
                    : List.of();
        } catch (SegmentGoneException deletedMeanwhile) {
            return List.of();
        } catch (IOException failure) {
            throw view.failed("checking the segment " + segment.baseOffset(), failure);
        }
    }

    /** The base offsets of the segments whose transaction index is unreadable or has changed, which fails reads of earlier ones too. */
    public List<Long> findUnreadableIndexes() {
        LogView view = log.view();
        List<Long> found = new ArrayList<>();
        try {
            for (int index = 0; index < view.segmentCount(); index++) {
                SegmentView segment = view.segment(index);
                if (segment.storedAborts().isEmpty()
                        || !segment.segment().aborted().isUnchanged()) {
                    found.add(segment.baseOffset());
                }
            }
        } catch (IOException failure) {
            throw view.failed("reading the transaction indexes", failure);
        }
        return found;
    }

    /** The wrong indexes and leader epochs that this object's checks have found. */
    public List<IndexFault> indexFaults() {
        return List.copyOf(indexFaults);
    }

    /** A unique suffix for the new files of a repair. */
    static String nextSuffix() {
        return ".repair-" + NUMBERS.incrementAndGet() + SegmentFiles.CLEANED;
    }

    private List<DamagedBytes> findHoles(SegmentView segment, long endOffset, SegmentSurvey.Visitor visitor)
            throws IOException {
        if (segment.size() == 0 || endOffset == segment.baseOffset()) {
            return List.of();
        }
        List<DamagedBytes> whole =
                List.of(new DamagedBytes(segment.baseOffset(), endOffset, segment.baseOffset(), 0, segment.size()));
        OpenFile file;
        try {
            file = segment.acquire();
        } catch (StorageException unopened) {
            if (DiskErrors.isShortage(unopened) || DiskErrors.isDenied(unopened)) {
                throw unopened;
            }
            return whole;
        }
        try {
            // An open file stays readable after its deletion, so its name is checked too.
            return log.context.disk().exists(segment.segment().log().path())
                    ? new SegmentSurvey(segment, file.channel(), endOffset, pace).findHoles(visitor)
                    : whole;
        } finally {
            file.release();
        }
    }

    /** Fetches as much of a hole as these replicas have. Not for a compacted log: the others may have dropped a lost tombstone. */
    public Outcome fill(Hole hole, List<Source> sources) {
        try {
            return hole instanceof DamagedBytes bytes ? patch(bytes, sources) : refill(hole, sources);
        } catch (SegmentGoneException deletedMeanwhile) {
            return Outcome.NOT_YET;
        } catch (IOException failure) {
            throw log.failed("repairing the offsets from " + hole.from(), failure);
        }
    }

    /**
     * Checks that another replica serves the committed records that this damaged or outdated log would drop if it were copied again. Only
     * such a replica may be the source: one that reports no damage may not have checked yet.
     *
     * @param from where an earlier call for this replica has stopped
     * @param below nothing is read from this offset on
     * @return the first offset that the replica does not serve intact; empty if it has served all
     */
    public OptionalLong findLacking(Source source, long from, long below) {
        LogView view = log.view();
        long first = log.config.isCompacted()
                ? view.localStartOffset()
                : LogCuts.copiedFrom(view, log.config).orElse(view.highWatermark());
        long next = Math.max(from, first);
        while (next < Math.min(below, view.highWatermark())) {
            ByteBuffer batches = source.read(next);
            pace.moved(batches.remaining());
            long end = HoleCopy.intactEnd(batches, next);
            if (end == next) {
                return OptionalLong.of(next);
            }
            next = end;
        }
        return OptionalLong.empty();
    }

    private Outcome patch(DamagedBytes hole, List<Source> sources) throws IOException {
        LogView view = log.view();
        if (hole.from() < view.localStartOffset()) {
            // Other replicas do not serve deleted records, so the file positions of the later batches are unknown.
            return Outcome.NEEDS_COPY;
        }
        SegmentView segment = view.segment(view.floorIndex(hole.segment()));
        HoleCopy copy = new HoleCopy(view, hole.from(), hole.to(), false, sources, pace);
        // A partial batch may remain: the repair of the missing range that follows truncates it.
        boolean mayLeavePartialBatch =
                hole.end() == segment.size() && hole.to() < view.nextOffset(view.floorIndex(hole.segment()));
        int position = hole.start();
        for (ByteBuffer batches = copy.read(); batches.hasRemaining(); batches = copy.read()) {
            int left = hole.end() - position - batches.remaining();
            if (left < 0 || (left > 0 && copy.nextOffset() == hole.to() && !mayLeavePartialBatch)) {
                return Outcome.NEEDS_COPY;
            }
            if (copy.hasTransactions() && log.replayedOverHole) {
                return Outcome.NEEDS_COPY;
            }
            if (!owner.applyRepair(patch(view, hole, position, batches))) {
                return Outcome.NOT_YET;
            }
            position += batches.remaining();
        }
        if (position > hole.start()) {
            force(segment);
            check(hole.from());
        }
        if (copy.nextOffset() < hole.to()) {
            return copy.differs() ? Outcome.NEEDS_COPY : Outcome.NOT_YET;
        }
        return log.view().holes().contains(hole) ? Outcome.NEEDS_COPY : Outcome.FILLED;
    }

    private static RepairChange patch(LogView view, DamagedBytes hole, int position, ByteBuffer batches) {
        return new RepairChange(view, writer -> writer.patch(hole, position, batches));
    }

    private static void force(SegmentView segment) {
        OpenFile file = segment.acquire();
        try {
            Io.force(file.channel(), segment.segment().log().path());
        } finally {
            file.release();
        }
    }

    /** Fills a hole between segments, one new segment at a time. */
    private Outcome refill(Hole hole, List<Source> sources) throws IOException {
        LogView view = log.view();
        boolean isFirst = view.segment(0).baseOffset() >= hole.to();
        if (!knowsProducersBefore(hole, view)) {
            return Outcome.NOT_YET;
        }
        if (!isFirst && hole.from() < view.localStartOffset()) {
            return Outcome.NEEDS_COPY;
        }
        long from = Math.max(hole.from(), view.localStartOffset());
        HoleCopy copy = new HoleCopy(view, from, hole.to(), isFirst, sources, pace);
        ByteBuffer first = copy.read();
        if (!first.hasRemaining()) {
            return copy.differs() ? Outcome.NEEDS_COPY : Outcome.NOT_YET;
        }
        long base = BatchHeader.baseOffset(first, 0);
        String suffix = nextSuffix();
        Optional<RepairWriter.Refill> refill;
        boolean contradictsIndexes;
        try {
            int bytes = write(SegmentFiles.path(log.directory, base, SegmentFiles.LOG + suffix), first, copy);
            // The later segments can be reindexed only once the whole hole is filled.
            contradictsIndexes = outdatesIndexes(hole, copy) && copy.nextOffset() < hole.to();
            refill = contradictsIndexes ? Optional.empty() : index(view, hole, base, suffix, bytes, copy);
        } catch (IOException | RuntimeException failure) {
            CompactedSegment.delete(log.context.disk(), log.directory, base, suffix);
            throw failure;
        }
        if (refill.isEmpty() || !owner.applyRepair(new RepairChange(view, writer -> writer.refill(refill.get())))) {
            CompactedSegment.delete(log.context.disk(), log.directory, base, suffix);
            return contradictsIndexes ? Outcome.NEEDS_COPY : Outcome.NOT_YET;
        }
        return refill.get().rest().isEmpty()
                ? Outcome.FILLED
                : refill(refill.get().rest().get(0), sources);
    }

    /** Whether the new segment's transaction index can be built. That needs all earlier batches, or a snapshot that covers them. */
    private boolean knowsProducersBefore(Hole hole, LogView view) throws IOException {
        int index = view.holes().indexOf(hole);
        if (index <= 0) {
            return index == 0;
        }
        Hole earlier = view.holes().get(index - 1);
        long base = view.segment(view.floorIndex(hole.from())).baseOffset();
        return !log.replayedOverHole
                && earlier.to() <= base
                && (earlier instanceof DamagedBytes || log.replay.hasSnapshot(earlier.to()))
                && log.replay.restore(base).isPresent();
    }

    private boolean outdatesIndexes(Hole hole, HoleCopy copy) throws IOException {
        return copy.hasTransactions() && !log.replay.hasSnapshot(hole.to());
    }

    private int write(Path file, ByteBuffer first, HoleCopy copy) throws IOException {
        int limit = Math.min(log.config.segmentBytes(), MAX_SEGMENT_BYTES);
        int size = 0;
        try (FileChannel channel = log.context.disk().open(file, Disk.Mode.CREATE)) {
            ByteBuffer batches = first;
            while (batches.hasRemaining()) {
                int bytes = batches.remaining();
                Io.writeFully(channel, batches, size);
                size += bytes;
                batches = size < limit ? copy.read() : batches;
            }
        }
        return size;
    }

    /** Builds the indexes of a new segment, and fsyncs all its files. Returns empty if the log has changed meanwhile. */
    private Optional<RepairWriter.Refill> index(
            LogView view, Hole hole, long base, String suffix, int bytes, HoleCopy copy) throws IOException {
        long end = copy.nextOffset();
        ProducerStates producers = new ProducerStates(log.context.options().maxReplayedProducers());
        if (base >= view.segment(0).baseOffset()
                && log.replay.snapshotAt(view, base).filter(producers::restore).isEmpty()) {
            return Optional.empty();
        }
        Segment segment = new Segment(
                log.context.handles(),
                log.directory,
                base,
                suffix,
                Map.of(SegmentFiles.LOG, (long) bytes),
                view.segment(view.floorIndex(hole.to())).segment().createdMs());
        try {
            new SegmentIndexer(log.config, view.epochs(), 0).index(segment, producers);
            segment.flushIndexes();
            SegmentFiles.force(log.context.disk(), log.directory, base, suffix);
        } finally {
            segment.markGone();
        }
        long undecided = producers.firstUnstableOffset(Long.MAX_VALUE).orElse(end);
        List<Hole> rest = end < hole.to() ? List.of(new Hole.MissingRange(end, hole.to(), undecided)) : List.of();
        return Optional.of(
                new RepairWriter.Refill(hole, segment, suffix, rest, producers, outdatesIndexes(hole, copy)));
    }
}
