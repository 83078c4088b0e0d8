package io.ottla.storage.repair;

import io.ottla.storage.LogState;
import io.ottla.storage.LogView;
import io.ottla.storage.SegmentSurvey;
import io.ottla.storage.TransactionIndexCheck;
import io.ottla.storage.cleaning.CompactedSegment;
import io.ottla.storage.compaction.IoThrottle;
import io.ottla.storage.epoch.LeaderEpochFile;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Compares the indexes and leader epochs of one intact segment with its batches, and rebuilds what is wrong (safety rule R11). It needs no
 * other replica. Runs on the thread of a {@link LogRepair}.
 */
final class IndexRepair implements SegmentSurvey.Visitor {
    private final LogState log;
    private final LogView view;
    private final int index;
    private final SegmentView segment;
    private final LogRepair.Owner owner;
    private final IoThrottle pace;
    private final TransactionIndexCheck aborts;
    private final SparseIndexCheck sparse;
    private long otherEpochAt = -1;
    private int otherEpochPosition;
    private long otherEpochsInLog;

    IndexRepair(LogState log, LogView view, int index, LogRepair.Owner owner, IoThrottle pace) throws IOException {
        this.log = log;
        this.view = view;
        this.index = index;
        this.segment = view.segment(index);
        this.owner = owner;
        this.pace = pace;
        this.aborts = new TransactionIndexCheck(
                log.replay, view, segment, log.context.checkpoints().cleanedTo(log.partition), pace);
        this.sparse = new SparseIndexCheck(segment);
    }

    @Override
    public void visit(BatchCursor batch) throws IOException {
        aborts.visit(batch);
        sparse.visit(batch);
        if (otherEpochAt < 0 && !hasKnownEpoch(batch)) {
            otherEpochAt = batch.baseOffset();
            otherEpochPosition = batch.position();
        }
    }

    private boolean hasKnownEpoch(BatchCursor batch) throws IOException {
        int epoch = batch.leaderEpoch();
        return epoch == RecordBatch.NO_PARTITION_LEADER_EPOCH
                || batch.baseOffset() < view.localStartOffset()
                || view.epochOf(batch.baseOffset()).orElse(-1) == epoch;
    }

    /** Call after the last batch. Rolls an active segment with wrong indexes. Returns true if so; the segment then needs a new check. */
    boolean seal() throws IOException {
        return isActive() && !wrongFiles().isEmpty() && applyRepair(writer -> writer.seal(segment.segment()));
    }

    /** Call after the last batch. Rebuilds the wrong indexes and leader epochs, and returns the faults found. */
    List<IndexFault> rebuild() throws IOException {
        List<IndexFault> faults = new ArrayList<>();
        if (otherEpochAt >= 0) {
            IndexFault fault = rebuildEpochs();
            // A crash can bring back deleted records without their epochs. Restoring those epochs is no fault.
            if (!fault.rebuilt() || view.epochOf(otherEpochAt).isPresent()) {
                faults.add(fault);
            }
        } else if (isActive() && !log.epochFileHolds(view) && applyRepair(writer -> log.restoreEpochFile())) {
            faults.add(fault(LeaderEpochFile.NAME, true));
        }
        List<String> wrong = wrongFiles();
        if (!wrong.isEmpty()) {
            boolean rebuilt = !isActive() && !aborts.isInconclusive() && rebuildIndexes();
            // A truncation or a deletion during the check looks like damage.
            if (rebuilt || !segment.segment().log().isGone()) {
                wrong.forEach(name -> faults.add(fault(name, rebuilt)));
            }
        }
        return view.isOutdated() ? List.of() : faults;
    }

    private boolean isActive() {
        return index == view.segmentCount() - 1;
    }

    private List<String> wrongFiles() throws IOException {
        List<String> kinds = new ArrayList<>();
        if (aborts.isWrong()) {
            kinds.add(SegmentFiles.TRANSACTION_INDEX);
        }
        if (sparse.areOffsetsWrong()) {
            kinds.add(SegmentFiles.OFFSET_INDEX);
        }
        if (sparse.areTimesWrong(!isActive())) {
            kinds.add(SegmentFiles.TIME_INDEX);
        }
        return kinds.stream()
                .map(kind -> SegmentFiles.path(Path.of(""), segment.baseOffset(), kind)
                        .toString())
                .toList();
    }

    private static IndexFault fault(String file, boolean rebuilt) {
        return new IndexFault(
                file + " was wrong or missing, and " + (rebuilt ? "is rebuilt" : "cannot be rebuilt now"), rebuilt);
    }

    private boolean rebuildIndexes() throws IOException {
        String suffix = LogRepair.nextSuffix();
        long base = segment.baseOffset();
        Segment beside = new Segment(log.context.handles(), log.directory, base, suffix, Map.of(), 0);
        int intervalBytes = log.config.indexIntervalBytes();
        try {
            if (!read(
                    index,
                    batch -> beside.note(
                            batch.lastOffset(), batch.maxTimestamp(), batch.sizeInBytes(), intervalBytes))) {
                return false;
            }
            for (AbortedTransaction aborted : aborts.rebuilt()) {
                beside.aborted().append(aborted);
            }
            beside.flushIndexes();
            SegmentFiles.force(log.context.disk(), log.directory, base, suffix);
            boolean made = applyRepair(writer -> writer.reindex(segment.segment(), suffix));
            log.context.disk().syncDirectory(log.directory);
            return made;
        } finally {
            beside.markGone();
            CompactedSegment.delete(log.context.disk(), log.directory, base, suffix);
        }
    }

    private IndexFault rebuildEpochs() throws IOException {
        EpochRuns runs = new EpochRuns();
        boolean whole = true;
        for (int each = 0; each < view.segmentCount() && whole; each++) {
            whole = read(each, batch -> {
                runs.visit(batch);
                otherEpochsInLog += hasKnownEpoch(batch) ? 0 : 1;
            });
        }
        OptionalInt known = view.epochOf(otherEpochAt);
        // The batch contradicts its neighbours, and all others agree with the checkpoint.
        if (whole && runs.fall() && otherEpochsInLog == 1 && known.isPresent()) {
            return fault(
                    "the leader epoch of the batch at offset " + otherEpochAt,
                    applyRepair(
                            writer -> writer.restoreEpoch(segment.segment(), otherEpochPosition, known.getAsInt())));
        }
        if (runs.areDamaged(view.epochs())) {
            return new IndexFault(
                    "a batch has a damaged leader epoch; the first that differs is at offset " + otherEpochAt, false);
        }
        return fault(LeaderEpochFile.NAME, whole && applyRepair(writer -> writer.correctEpochs(runs)));
    }

    /** Visits the batches of the segment with this index, and returns whether they are intact. */
    private boolean read(int which, SegmentSurvey.Visitor visitor) throws IOException {
        return SegmentSurvey.visitAll(view, which, pace, visitor);
    }

    private boolean applyRepair(RepairChange.Change change) {
        return owner.applyRepair(new RepairChange(view, change));
    }
}
