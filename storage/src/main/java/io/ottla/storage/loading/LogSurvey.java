package io.ottla.storage.loading;

import static io.ottla.storage.recovery.Range.OPEN_END;

import io.ottla.storage.SegmentSurvey;
import io.ottla.storage.disk.OpenFile;
import io.ottla.storage.recovery.Range;
import io.ottla.storage.recovery.Range.Finding;
import io.ottla.storage.recovery.Range.Note;
import io.ottla.storage.recovery.Trust;
import io.ottla.storage.segment.BatchCursor;
import io.ottla.storage.segment.Hole.DamagedBytes;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentNotes;
import io.ottla.storage.segment.SegmentNotes.Whole;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Divides a closed log into {@link Range ranges}, and changes no file. The caller passes the segments in order. The survey trusts the first
 * ones, and reads the others whole with a {@link SegmentSurvey}. One thread.
 */
public final class LogSurvey {
    private static final Logger LOG = LoggerFactory.getLogger(LogSurvey.class);
    private static final long BYTES_BETWEEN_PROGRESS_LINES = 1L << 30;

    private final SegmentNotes notes;
    private final boolean hasNotes;
    private final Trust trust;
    private final int knownEpoch;
    private final Map<Long, Integer> notedSizes = new HashMap<>();
    private final List<Range> ranges = new ArrayList<>();
    private final Map<Long, IOException> readFailures = new HashMap<>();
    private long bytesSinceProgressLine;
    private boolean overlaps;

    // Where the next range begins.
    private long segment;
    private int position;
    private long offset;

    // The run of intact batches from there on, and its last batch.
    private int runEnd;
    private long runEndOffset;
    private int lastStart;
    private long lastFrom;
    private int lastEpoch = -1;
    private boolean isLastDoubtful;

    /** {@code knownEpoch} is the newest leader epoch of an intact checkpoint; {@code Integer.MAX_VALUE} without one. */
    public LogSurvey(Optional<SegmentNotes> stored, Trust trust, long firstOffset, int knownEpoch) {
        this.notes = stored.orElse(SegmentNotes.startingAt(firstOffset));
        this.hasNotes = stored.isPresent();
        this.trust = trust;
        this.knownEpoch = knownEpoch;
        notes.whole().forEach(one -> notedSizes.put(one.baseOffset(), one.bytes()));
        segment = Math.max(notes.start(), trust.logStart());
        offset = segment;
        if (offset < firstOffset) {
            add(Finding.MISSING_START, 0, firstOffset);
        }
    }

    public List<Range> ranges() {
        return ranges;
    }

    /** Why bytes of this segment could not be read. */
    Optional<IOException> readFailure(long baseOffset) {
        return Optional.ofNullable(readFailures.get(baseOffset));
    }

    /** Whether a sealed file is larger than noted, as one from before a compaction is. After a crash that proves nothing. */
    boolean hasGrown(Segment file) {
        return file.size() > notedSizes.getOrDefault(file.baseOffset(), Integer.MAX_VALUE);
    }

    /** Marks the whole file as unusable, because it may hold records that a compaction has deleted since. */
    void reject(Segment file, long next) {
        if (begin(file, next)) {
            add(Finding.UNUSABLE, file.size(), next);
        }
    }

    /** Adds a flushed segment. Reads nothing if the file has its noted size, and otherwise only its last batches. */
    void trust(Segment file, long next) throws IOException {
        begin(file, next);
        if (notes.whole().contains(new Whole(segment, file.size(), next))) {
            for (DamagedBytes hole : notes.damaged()) {
                if (hole.segment() == segment) {
                    add(Finding.INTACT, hole.start(), hole.from());
                    add(Finding.KNOWN_DAMAGE, hole.end(), hole.to());
                }
            }
            add(Finding.INTACT, file.size(), next);
            return;
        }
        SegmentView.Tail tail = file.view().tail();
        file.evict();
        add(Finding.INTACT, tail.position(), Math.min(tail.endOffset(), next));
        if (offset < next) {
            add(tail.intact() ? Finding.MISSING : Finding.KNOWN_DAMAGE, file.size(), next);
        }
    }

    /** Adds the last segment as intact up to this offset, without reading it. */
    void trustLast(Segment file, long endOffset) {
        begin(file, OPEN_END);
        add(Finding.INTACT, file.size(), endOffset);
    }

    /** Reads every batch. {@code next} is where the next segment begins, or {@link Range#OPEN_END}. */
    public void read(Segment file, long next) throws IOException {
        if (!begin(file, next)) {
            return;
        }
        int before = ranges.size();
        OpenFile open = file.log().acquire();
        try {
            SegmentSurvey survey = new SegmentSurvey(file.view(), open.channel(), next, bytes -> {});
            survey.findHoles(batch -> visit(batch, survey, next));
            // A truncation lowers the recovery point. So a flushed successor is right, and this file was put back.
            boolean hasUnflushedSuccessor = next != OPEN_END && next >= trust.flushedTo();
            if (runEnd < file.size() && hasUnflushedSuccessor && survey.hasBatchAt(runEnd, runEndOffset)) {
                // A power failure has undone a truncation, but kept the segment that was created after it.
                ranges.subList(before, ranges.size()).clear();
                read(file, OPEN_END);
                overlaps = true;
                return;
            }
            endRun(next);
            if (position < file.size()) {
                addDamage(survey, Finding.DAMAGED_END, file.size(), next);
            } else if (offset < next && next != OPEN_END) {
                add(Finding.MISSING, position, next);
            }
        } finally {
            open.release();
        }
        file.evict();
        bytesSinceProgressLine += file.size();
        if (bytesSinceProgressLine >= BYTES_BETWEEN_PROGRESS_LINES) {
            bytesSinceProgressLine = 0;
            LOG.info("{}: checked the log up to this segment", file.log().path());
        }
    }

    /** Starts the ranges of this segment. Returns false if an earlier segment overlaps it. */
    private boolean begin(Segment file, long next) {
        segment = file.baseOffset();
        position = 0;
        if (overlaps) {
            add(Finding.OVERLAP, file.size(), next);
        }
        offset = segment;
        runEnd = 0;
        runEndOffset = segment;
        isLastDoubtful = false;
        return !overlaps;
    }

    private void visit(BatchCursor batch, SegmentSurvey survey, long next) throws IOException {
        if (batch.position() > runEnd) {
            endRun(next);
            addDamage(survey, Finding.DAMAGED, batch.position(), batch.baseOffset());
            runEndOffset = offset;
        }
        boolean hasUnknownEpoch = batch.leaderEpoch() > knownEpoch && batch.leaderEpoch() != lastEpoch;
        isLastDoubtful = trust.doubts(batch.baseOffset() > runEndOffset, hasUnknownEpoch, batch.lastOffset() + 1);
        lastEpoch = batch.leaderEpoch();
        lastStart = batch.position();
        lastFrom = runEndOffset;
        runEnd = lastStart + batch.sizeInBytes();
        runEndOffset = batch.lastOffset() + 1;
    }

    private void endRun(long next) {
        if (isLastDoubtful && next == OPEN_END) {
            add(Finding.INTACT, lastStart, lastFrom);
            add(Finding.DOUBTFUL, runEnd, runEndOffset);
        } else {
            add(Finding.INTACT, runEnd, runEndOffset);
        }
    }

    private void addDamage(SegmentSurvey survey, Finding finding, int end, long to) {
        survey.readFailure().ifPresent(failure -> readFailures.put(segment, failure));
        add(survey.readFailure().isPresent() ? Finding.UNUSABLE : finding, end, to);
    }

    private void add(Finding finding, int end, long to) {
        ranges.add(new Range(segment, position, end, offset, to, finding, note(finding, end, to)));
        position = end;
        offset = to;
    }

    private Note note(Finding finding, int end, long to) {
        if (finding == Finding.INTACT) {
            return Note.NOTHING;
        } else if (finding == Finding.MISSING && !notes.holeEnds().contains(to)) {
            if (notes.whole().contains(new Whole(segment, end, to))) {
                return Note.GAP;
            } else if (!hasNotes || notes.gaps().contains(to)) {
                return Note.UNSURE;
            }
        }
        boolean isHole = to <= trust.lastHoleEnd()
                || notes.damaged().contains(new DamagedBytes(offset, to, segment, position, end));
        return isHole && to != OPEN_END ? Note.HOLE : Note.NOTHING;
    }
}
