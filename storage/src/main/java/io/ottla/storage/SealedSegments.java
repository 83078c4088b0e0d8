package io.ottla.storage;

import io.ottla.storage.disk.DiskErrors;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.Hole.DamagedBytes;
import io.ottla.storage.segment.Hole.MissingRange;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentList;
import io.ottla.storage.segment.SegmentNotes;
import io.ottla.storage.segment.SegmentNotes.Aborts;
import io.ottla.storage.segment.SegmentNotes.Covered;
import io.ottla.storage.segment.SegmentNotes.Whole;
import io.ottla.storage.segment.SegmentView;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The holes and gaps of an open log. It keeps the {@link SegmentNotes} up to date, so that the next start can distinguish a hole from a gap
 * (safety rule R11). Used by the log's single writer.
 */
public final class SealedSegments {
    private static final Logger LOG = LoggerFactory.getLogger(SealedSegments.class);

    private final LogNotes notes;
    private final Path directory;
    private final Set<Long> gaps = new HashSet<>();

    /** The ends of the holes between segments. A recovery needs them if the recovery point is lower, or was lost. */
    private final Set<Long> holeEnds = new HashSet<>();

    private List<Hole> holes = List.of();

    /** The noted checksums of the transaction indexes of segments that touch a hole, for a {@code LogSalvage}. */
    private List<Covered> lost = List.of();

    /** The sealed segments that the stored notes list; null if the notes must be written. */
    private SegmentView @Nullable [] noted;

    public SealedSegments(LogNotes notes, Path directory) {
        this.notes = notes;
        this.directory = directory;
    }

    /** Takes over what a recovery has found, and writes the notes if they differ. */
    public void recovered(SegmentNotes planned, List<Hole> found, SegmentList segments) throws IOException {
        gaps.addAll(planned.gaps());
        found.stream().filter(MissingRange.class::isInstance).map(Hole::to).forEach(gaps::remove);
        holeEnds.addAll(planned.holeEnds());
        setHoles(found, segments);
        lost = atHoles(planned.covered());
        holes.forEach(hole -> LOG.error("{}: {}", directory, hole.describe()));
        if (notes.segments().isPresent() && notes.segments().get().equals(content(segments, 0))) {
            noted = segments.sealedViews();
        } else if (notes.segments().isPresent() || segments.size() > 1) {
            write(segments, 0);
        }
    }

    private List<Covered> atHoles(List<Covered> ranges) {
        return ranges.stream()
                .filter(range -> holes.stream()
                        .anyMatch(hole -> hole instanceof MissingRange
                                && range.baseOffset() < hole.to()
                                && hole.from() <= range.nextOffset()))
                .toList();
    }

    private void setHoles(List<Hole> all, SegmentList segments) {
        if (!all.isEmpty() || !holes.isEmpty()) {
            holes = all.stream().sorted(Comparator.comparingLong(Hole::from)).toList();
            IntStream.range(0, segments.size())
                    .forEach(index -> segments.get(index).takeHoles(holes));
            segments.refreshViews();
        }
    }

    /** Replaces the holes {@code before} by the holes {@code now} after a check or a repair, and writes the notes. */
    public void replace(List<? extends Hole> before, List<? extends Hole> now, SegmentList segments)
            throws IOException {
        List<Hole> all = new ArrayList<>(holes);
        all.removeAll(before);
        all.addAll(now);
        now.stream()
                .filter(hole -> before.stream().noneMatch(old -> old.from() <= hole.from() && hole.to() <= old.to()))
                .forEach(hole -> LOG.error("{}: {}", directory, hole.describe()));
        setHoles(all, segments);
        holeEnds.removeIf(end -> holes.stream().noneMatch(hole -> hole.to() == end));
        write(segments, 0);
    }

    /** The holes that end above this offset, in order. */
    public List<Hole> holesFrom(long startOffset) {
        return holes.isEmpty() || holes.get(0).to() > startOffset
                ? holes
                : holes.stream().filter(hole -> hole.to() > startOffset).toList();
    }

    public void forgetHolesBelow(long startOffset) {
        holes = holesFrom(startOffset);
    }

    /** Call before a truncation. Durably notes the holes {@code left} after the intact records, so that they survive a crash in it. */
    void cutting(long intactEnd, List<Hole> left, SegmentList segments) throws IOException {
        boolean changed = holeEnds.removeIf(end -> end > intactEnd);
        left.forEach(hole -> holeEnds.add(hole.to()));
        List<Hole> staying = Stream.concat(holes.stream().filter(hole -> hole.to() <= intactEnd), left.stream())
                .toList();
        try {
            if (changed || !left.isEmpty()) {
                SegmentNotes known =
                        notes.segments().isPresent() ? notes.segments().get() : content(segments, 0);
                notes.setSegmentsDurably(known.withHoleEnds(Set.copyOf(holeEnds)));
            }
        } catch (IOException failure) {
            if (!DiskErrors.isOutOfSpace(failure) || !staying.isEmpty()) {
                throw failure;
            }
            notes.forgetSegments();
            noted = null;
        }
        holes = staying;
    }

    /** Forgets all holes and gaps, in the notes too. Call when the log loses all segments. */
    public void forget() throws IOException {
        notes.forgetSegments();
        holeEnds.clear();
        forgetSegments();
    }

    /** Forgets the holes and gaps in memory. The stored notes stay until they are replaced. */
    void forgetSegments() {
        noted = null;
        holes = List.of();
        gaps.clear();
    }

    /** Notes a gap between the log end offset and a segment that is about to begin at this offset. */
    void allowGapBefore(long nextOffset, SegmentList segments) throws IOException {
        gaps.add(nextOffset);
        notes.setSegments(content(segments, 0).withGapsBehind(List.of(ending(segments.active(), nextOffset))));
        noted = segments.sealedViews();
    }

    private static Whole ending(Segment segment, long nextOffset) {
        return new Whole(segment.baseOffset(), segment.size(), nextOffset);
    }

    /** After a roll, writes the notes if there are none. Later rolls wait for {@link #note}: replacing a file delays the next append. */
    void rolled(SegmentList segments) throws IOException {
        if (noted == null) {
            write(segments, 0);
        }
    }

    /** Writes the notes if the sealed segments have changed, or the file was deleted from outside. */
    @SuppressWarnings("ReferenceEquality") // the views are replaced when they change
    public void note(SegmentList segments) throws IOException {
        if (notes.isMissing() || (noted == null ? segments.size() > 1 : noted != segments.sealedViews())) {
            write(segments, 0);
        }
    }

    /** Writes outdated notes on close, and includes the checksum of the active segment's transaction index. */
    public void noteAtClose(SegmentList segments, boolean written) throws IOException {
        if (written && segments.active().aborted().count() > 0) {
            write(segments, 0);
        } else {
            note(segments);
        }
    }

    /** Call before the oldest {@code count} segments are deleted, so that the next start does not take them for a hole. */
    void deleting(int count, SegmentList segments) throws IOException {
        forgetHolesBelow(segments.get(count).baseOffset());
        write(segments, count);
    }

    /** Stale notes would show false holes, so a full disk deletes them, unless the log has a hole or copied gaps (safety rule R13). */
    private void write(SegmentList segments, int first) throws IOException {
        try {
            notes.setSegments(content(segments, first));
            noted = segments.sealedViews();
        } catch (IOException failure) {
            DiskErrors.throwUnlessOutOfSpace(failure);
            if (holes.isEmpty()
                    && notes.gaps().replacedBelow() <= segments.active().baseOffset()) {
                notes.forgetSegments();
            }
            noted = null;
        }
    }

    private SegmentNotes content(SegmentList segments, int first) throws IOException {
        Set<Long> behindHoles = holes.stream()
                .filter(MissingRange.class::isInstance)
                .map(Hole::to)
                .collect(Collectors.toSet());
        Set<Whole> whole = new HashSet<>();
        List<Aborts> aborts = new ArrayList<>();
        for (int index = first; index < segments.size(); index++) {
            Segment segment = segments.get(index);
            if (index + 1 < segments.size()
                    && !behindHoles.contains(segments.get(index + 1).baseOffset())) {
                whole.add(ending(segment, segments.get(index + 1).baseOffset()));
            }
            if (segment.aborted().count() > 0) {
                aborts.add(new Aborts(
                        segment.baseOffset(), segment.size(), segment.aborted().checksum()));
            }
        }
        long firstOffset = segments.get(first).baseOffset();
        gaps.removeIf(next -> next <= firstOffset);
        return new SegmentNotes(
                holes.isEmpty()
                        ? firstOffset
                        : Math.min(firstOffset, holes.get(0).from()),
                whole,
                Set.copyOf(gaps),
                DamagedBytes.in(holes),
                aborts,
                atHoles(lost),
                holeEnds.stream().filter(behindHoles::contains).collect(Collectors.toSet()));
    }
}
