package io.ottla.storage.loading;

import io.ottla.storage.KeptRecords;
import io.ottla.storage.LogContext;
import io.ottla.storage.LogOpening;
import io.ottla.storage.disk.AtomicFile;
import io.ottla.storage.recovery.Range;
import io.ottla.storage.recovery.RecoveryCase;
import io.ottla.storage.recovery.RecoveryCase.Bytes;
import io.ottla.storage.recovery.RecoveryPlan;
import io.ottla.storage.recovery.RecoveryPlan.Step;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Changes the segment files as a {@link RecoveryPlan} says. After a crash at any point, the next plan keeps the same records. */
record LogRecovery(LogContext context, LogOpening opening, long nowMs) {
    private static final Logger LOG = LoggerFactory.getLogger(LogRecovery.class);

    /** Returns the remaining segments. The caller must rebuild the indexes of those that the survey has read. */
    List<Segment> apply(RecoveryPlan plan, List<Segment> found) throws IOException {
        Map<Long, List<Step>> bySegment = plan.steps().stream()
                .collect(Collectors.groupingBy(step -> step.range().segment()));
        List<Segment> staying = new ArrayList<>();
        List<Segment> dropped = new ArrayList<>();
        for (Segment segment : found) {
            List<Step> steps = bySegment.getOrDefault(segment.baseOffset(), List.of());
            if (steps.get(0).of().result() == RecoveryCase.Result.DROPPED) {
                dropped.add(segment);
            } else {
                staying.addAll(cut(segment, steps));
            }
        }
        drop(
                dropped,
                staying.isEmpty()
                        ? "the log ends below its start offset " + plan.endOffset() + ", and gives up all its records"
                        : "the log is damaged, and gives up its records from offset "
                                + (dropped.isEmpty() ? -1 : dropped.get(0).baseOffset()) + " on");
        return staying;
    }

    /** Truncates a file at the first range that the plan removes. Each later run of intact batches becomes a new segment. */
    private List<Segment> cut(Segment segment, List<Step> steps) throws IOException {
        List<Step> rest = steps.stream()
                .dropWhile(step -> step.of().bytes() == Bytes.STAY)
                .toList();
        if (rest.isEmpty()) {
            return List.of(segment);
        }
        Range first = rest.get(0).range();
        LOG.warn(
                "{}: {} at position {} and offset {}; cutting {} bytes",
                segment.log().path(),
                rest.get(0).of(),
                first.start(),
                first.from(),
                segment.size() - first.start());
        SegmentView whole = segment.view();
        boolean isUnusable = rest.stream().anyMatch(step -> step.range().finding() == Range.Finding.UNUSABLE);
        String why = "the segment " + segment.baseOffset()
                + (isUnusable
                        ? " cannot be read, or has grown as a file from before a compaction does,"
                        : " is damaged")
                + " at offset " + first.from() + ", and gives up its bytes from there on";
        if (!isUnusable && rest.get(0).of().bytes() == Bytes.SET_ASIDE) {
            KeptRecords kept = keep(why, rest.stream().anyMatch(step -> step.of() == RecoveryCase.DAMAGED_TAIL));
            kept.copy(whole, first.start(), first.from());
            kept.move(List.of());
        }
        List<Segment> segments = new ArrayList<>();
        // The newest run is written first, so that a survey after a crash finds the others in the old file.
        for (int index = rest.size() - 1; index > 0; index--) {
            Range run = rest.get(index).range();
            if (rest.get(index).of() == RecoveryCase.INTACT && run.start() < run.end()) {
                segments.add(0, writeRun(whole, run));
            }
        }
        if (isUnusable) {
            keep(why, false).exchange(whole.cutTo(first.start()));
            segments.add(
                    0,
                    Segment.found(
                            context.disk(),
                            context.handles(),
                            opening.directory(),
                            segment.baseOffset(),
                            segment.writtenMs()));
        } else {
            segment.cutTo(first.start());
            segments.add(0, segment);
        }
        return segments;
    }

    private Segment writeRun(SegmentView whole, Range run) throws IOException {
        Path file = SegmentFiles.path(opening.directory(), run.from(), SegmentFiles.LOG);
        Path temporary = file.resolveSibling(file.getFileName() + AtomicFile.TEMPORARY);
        KeptRecords.copy(context.disk(), whole.cutTo(run.end()), run.start(), temporary);
        context.disk().rename(temporary, file);
        context.disk().syncDirectory(opening.directory());
        Map<String, Long> bytes = Map.of(SegmentFiles.LOG, (long) run.end() - run.start());
        return new Segment(context.handles(), opening.directory(), run.from(), "", bytes, nowMs);
    }

    /** Sets these segments aside. A power failure can orphan them, but so can a lost file above an old recovery point (safety rule R12). */
    private void drop(List<Segment> segments, String why) throws IOException {
        List<Segment> written =
                segments.stream().filter(segment -> segment.size() > 0).toList();
        if (!written.isEmpty()) {
            keep(why, false).move(written);
        }
        for (int index = segments.size() - 1; index >= 0; index--) {
            segments.get(index).markGone();
            for (String kind : SegmentFiles.ALL_KINDS) {
                context.disk()
                        .delete(SegmentFiles.path(
                                opening.directory(), segments.get(index).baseOffset(), kind));
            }
        }
    }

    /** Creates a stray log. If it may hold the last copy of committed records, the node warns as long as it exists. */
    private KeptRecords keep(String why, boolean mayBeCommitted) throws IOException {
        return mayBeCommitted
                ? KeptRecords.ofCutTail(context, opening.partition(), opening.directory(), why, nowMs)
                : new KeptRecords(context, opening.partition(), opening.directory(), why, nowMs);
    }
}
