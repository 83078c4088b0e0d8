package io.ottla.storage;

import io.ottla.storage.SealedSegmentsFile.Aborts;
import io.ottla.storage.SealedSegmentsFile.Content;
import io.ottla.storage.SealedSegmentsFile.Covered;
import io.ottla.storage.SealedSegmentsFile.Whole;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.disk.DiskErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds and remembers the holes of a log (safety rule R11). Rolls, truncations and compactions end each sealed segment where the next
 * begins, so a segment that ends earlier has lost its tail or its successor. Holes within a segment are found by a {@link SegmentCheck}. Used by the log's single writer.
 *
 * <p>The {@link SealedSegmentsFile} names the exceptions, and saves reading the tails of unchanged segments. Without it the log is
 * believed once: it may come from an older version or from Kafka, whose compaction leaves gaps.
 */
final class SealedSegments {
    private static final Logger LOG = LoggerFactory.getLogger(SealedSegments.class);

    private final Disk disk;
    private final Path directory;
    private final SealedSegmentsFile file;
    private final Set<Long> gaps = new HashSet<>();

    /** The ends of the holes that truncations and recoveries have left. The recovery point is below them. */
    private final Set<Long> cuts = new HashSet<>();

    private List<Hole> holes = List.of();

    /** What was noted of the segments at the holes, for a {@link LogSalvage}. */
    private List<Covered> lost = List.of();

    /** The sealed segments that the file lists; null without a file. */
    private SegmentView @Nullable [] noted;

    SealedSegments(Disk disk, Path directory) {
        this.disk = disk;
        this.directory = directory;
        this.file = new SealedSegmentsFile(disk, directory);
    }

    /**
     * Finds the holes of a log that was just loaded.
     *
     * @param checkpointedStart records below it were deleted on purpose
     * @param cut the offsets of the sealed segments that recovery has cut
     */
    void check(SegmentList segments, ProducerReplay replay, long checkpointedStart, Set<Long> cut) throws IOException {
        Optional<Content> known = file.read();
        List<Hole> found = new ArrayList<>();
        known.map(content -> Math.max(content.start(), checkpointedStart))
                .filter(start -> start < segments.firstOffset())
                .ifPresent(start -> found.add(new Hole(start, segments.firstOffset(), start)));
        known.ifPresent(content -> gaps.addAll(content.gaps()));
        known.ifPresent(content -> cuts.addAll(content.cuts()));
        Set<Whole> whole = known.map(Content::whole).orElse(Set.of());
        SegmentView[] sealed = segments.sealedViews();
        for (int index = 0; index < sealed.length; index++) {
            SegmentView segment = sealed[index];
            long next = segments.get(index + 1).baseOffset();
            if (whole.contains(new Whole(segment.baseOffset(), segment.size(), next))) {
                continue;
            }
            SegmentView.Tail tail = segment.tail();
            segment.segment().evict();
            boolean mayBeGap = known.isEmpty() ? !cut.contains(segment.baseOffset()) : gaps.contains(next);
            if (tail.endOffset() < next && tail.intact() && mayBeGap) {
                believe(tail.endOffset(), next);
            } else if (tail.endOffset() < next) {
                long undecided = replay.load(segments, tail.endOffset())
                        .firstUnstableOffset(Long.MAX_VALUE)
                        .orElse(tail.endOffset());
                found.add(new Hole(tail.endOffset(), next, undecided));
            }
        }
        known.ifPresent(content -> content.damaged().stream()
                .filter(hole -> isStillThere(hole, whole, segments))
                .forEach(found::add));
        setHoles(found, segments);
        lost = atHoles(known.map(Content::covered).orElse(List.of()));
        sealed = segments.sealedViews();
        holes.forEach(hole -> LOG.error("{}: {}", directory, hole.describe()));
        if (known.isPresent() && known.get().equals(content(segments, 0))) {
            noted = sealed;
        } else if (known.isPresent() || sealed.length > 0) {
            write(segments, 0);
        }
    }

    private List<Covered> atHoles(List<Covered> ranges) {
        return ranges.stream()
                .filter(range -> holes.stream()
                        .anyMatch(hole -> hole.damage() == null
                                && range.baseOffset() < hole.to()
                                && hole.from() <= range.nextOffset()))
                .toList();
    }

    /** Damage is remembered for a file that has its old size. In any other, the next check finds it again. */
    private static boolean isStillThere(Hole hole, Set<Whole> whole, SegmentList segments) {
        int index = segments.floorIndex(hole.from());
        Segment segment = segments.get(index);
        return segment.baseOffset() == Objects.requireNonNull(hole.damage()).segment()
                && whole.contains(ending(segment, segments.nextOffset(index, -1)));
    }

    private void setHoles(List<Hole> all, SegmentList segments) {
        if (!all.isEmpty() || !holes.isEmpty()) {
            holes = all.stream().sorted(Comparator.comparingLong(Hole::from)).toList();
            IntStream.range(0, segments.size())
                    .forEach(index -> segments.get(index).takeHoles(holes));
            segments.refreshViews();
        }
    }

    /** A check or a repair has shown that the log has the holes {@code now} in the place of those {@code before}. */
    void replace(List<Hole> before, List<Hole> now, SegmentList segments) throws IOException {
        List<Hole> all = new ArrayList<>(holes);
        all.removeAll(before);
        all.addAll(now);
        now.stream()
                .filter(hole -> before.stream().noneMatch(old -> old.from() <= hole.from() && hole.to() <= old.to()))
                .forEach(hole -> LOG.error("{}: {}", directory, hole.describe()));
        setHoles(all, segments);
        cuts.removeIf(end -> holes.stream().noneMatch(hole -> hole.to() == end));
        write(segments, 0);
    }

    private void believe(long end, long next) {
        if (gaps.add(next)) {
            LOG.info("{}: no segment has the offsets {} to {}; taking them for compacted", directory, end, next - 1);
        }
    }

    /** The holes at or above the log's start, in order. Those below it are forgotten. */
    List<Hole> holesFrom(long startOffset) {
        if (!holes.isEmpty() && holes.get(0).to() <= startOffset) {
            holes = holes.stream().filter(hole -> hole.to() > startOffset).toList();
        }
        return holes;
    }

    /** Comes before a truncation that leaves these holes, or none, behind the intact records. A crash within it then leaves them too. */
    void cutting(long intactEnd, List<Hole> left, SegmentList segments) throws IOException {
        boolean changed = cuts.removeIf(end -> end > intactEnd);
        left.forEach(hole -> cuts.add(hole.to()));
        if (changed || !left.isEmpty()) {
            Optional<Content> known = file.read();
            file.write((known.isPresent() ? known.get() : content(segments, 0)).withCuts(Set.copyOf(cuts)));
            disk.syncDirectory(directory);
        }
    }

    /** Comes before a recovery splits a segment at these offsets. A crash within it then leaves holes before them too. */
    void splitting(List<Long> offsets, SegmentList segments) throws IOException {
        Optional<Content> known = file.read();
        Content content = known.isPresent() ? known.get() : content(segments, 0);
        Set<Long> all = new HashSet<>(content.cuts());
        all.addAll(offsets);
        file.write(content.withCuts(all));
        disk.syncDirectory(directory);
    }

    /** A recovery has ended the log here, behind a hole. Comes before {@link #check}. */
    void cutAt(long offset) {
        cuts.add(offset);
    }

    /** Whether a truncation or a recovery has left a hole that ends at this offset. For recovery. */
    boolean isCutAt(long offset) throws IOException {
        return file.read().filter(known -> known.cuts().contains(offset)).isPresent();
    }

    /** Where the last hole ends that a truncation or a recovery has left; 0 without one. For recovery. */
    long lastCut() throws IOException {
        return file.read().stream().flatMap(known -> known.cuts().stream()).reduce(0L, Math::max);
    }

    /** The intact records end here now, and only the holes {@code behind} follow them. */
    void truncated(long endOffset, List<Hole> behind) {
        holes = Stream.concat(holes.stream().filter(hole -> hole.to() <= endOffset), behind.stream())
                .toList();
    }

    /** The log is about to lose all segments. */
    void forget() throws IOException {
        file.delete();
        cuts.clear();
        forgetSegments();
    }

    /** As {@link #forget}, but the file stays until it is replaced. */
    void forgetSegments() {
        noted = null;
        holes = List.of();
        gaps.clear();
    }

    /** The next segment is about to begin at this offset, past the log's end. */
    void allowGapBefore(long nextOffset, SegmentList segments) throws IOException {
        gaps.add(nextOffset);
        Content content = content(segments, 0);
        Set<Whole> whole = new HashSet<>(content.whole());
        whole.add(ending(segments.active(), nextOffset));
        file.write(new Content(
                content.start(),
                whole,
                content.gaps(),
                content.damaged(),
                content.aborts(),
                content.lost(),
                content.cuts()));
        noted = segments.sealedViews();
    }

    /** Whether a gap was allowed between these segments, and the first has lost nothing since. For recovery. */
    boolean isGapBetween(Segment before, Segment next) throws IOException {
        return file.read()
                .filter(known -> known.gaps().contains(next.baseOffset())
                        && known.whole().contains(ending(before, next.baseOffset())))
                .isPresent();
    }

    private static Whole ending(Segment segment, long nextOffset) {
        return new Whole(segment.baseOffset(), segment.size(), nextOffset);
    }

    /** A segment was sealed. Later ones are noted by {@link #note}, because replacing a file makes the next append wait. */
    void rolled(SegmentList segments) throws IOException {
        if (noted == null) {
            write(segments, 0);
        }
    }

    /** Writes the file if the sealed segments have changed. */
    void note(SegmentList segments) throws IOException {
        if (noted == null ? segments.size() > 1 : noted != segments.sealedViews()) {
            write(segments, 0);
        }
    }

    /** As {@link #note}, with the aborted transactions of the active segment. */
    void noteAtClose(SegmentList segments, boolean written) throws IOException {
        if (written && segments.active().aborted().count() > 0) {
            write(segments, 0);
        } else {
            note(segments);
        }
    }

    /** The sealed segments that are larger than noted. For a log that is being loaded. */
    List<Segment> grown(List<Segment> segments) throws IOException {
        Map<Long, Integer> sizes = new HashMap<>();
        file.read().ifPresent(known -> known.whole().forEach(one -> sizes.put(one.baseOffset(), one.bytes())));
        return segments.stream()
                .filter(segment -> segment.size() > sizes.getOrDefault(segment.baseOffset(), Integer.MAX_VALUE))
                .toList();
    }

    /** The offsets of the segments whose transaction index is missing or has changed. For a log that is being loaded. */
    Set<Long> withWrongAborts(SegmentList segments) throws IOException {
        Set<Long> wrong = new HashSet<>();
        for (Aborts had : file.read().map(Content::aborts).orElse(List.of())) {
            Segment segment = segments.get(segments.floorIndex(had.baseOffset()));
            if (segment.baseOffset() == had.baseOffset()
                    && segment.size() == had.bytes()
                    && segment.aborted().checksum() != had.checksum()) {
                wrong.add(had.baseOffset());
            }
        }
        return wrong;
    }

    /** So many of the oldest segments are about to be deleted on purpose. */
    void deleting(int count, SegmentList segments) throws IOException {
        holesFrom(segments.get(count).baseOffset());
        write(segments, count);
    }

    /** On a full disk the file goes, unless it is all that tells a hole from a gap: freeing space must need none (safety rule R13). */
    private void write(SegmentList segments, int first) throws IOException {
        try {
            file.write(content(segments, first));
            noted = segments.sealedViews();
        } catch (IOException failure) {
            if (!DiskErrors.isOutOfSpace(failure)) {
                throw failure;
            }
            if (holes.isEmpty()) {
                file.delete();
            }
            noted = null;
        }
    }

    private Content content(SegmentList segments, int first) throws IOException {
        Set<Long> behindHoles = new HashSet<>();
        holes.stream().filter(hole -> hole.damage() == null).forEach(hole -> behindHoles.add(hole.to()));
        Set<Whole> whole = new HashSet<>();
        for (int index = first; index + 1 < segments.size(); index++) {
            Segment segment = segments.get(index);
            long next = segments.get(index + 1).baseOffset();
            if (!behindHoles.contains(next)) {
                whole.add(ending(segment, next));
            }
        }
        long firstOffset = segments.get(first).baseOffset();
        gaps.removeIf(next -> next <= firstOffset);
        long start = holes.isEmpty()
                ? firstOffset
                : Math.min(firstOffset, holes.get(0).from());
        return new Content(
                start,
                whole,
                Set.copyOf(gaps),
                holes.stream().filter(hole -> hole.damage() != null).toList(),
                aborts(segments, first),
                atHoles(lost),
                cuts.stream().filter(behindHoles::contains).collect(Collectors.toSet()));
    }

    private static List<Aborts> aborts(SegmentList segments, int first) throws IOException {
        List<Aborts> all = new ArrayList<>();
        for (int index = first; index < segments.size(); index++) {
            Segment segment = segments.get(index);
            if (segment.aborted().count() > 0) {
                all.add(new Aborts(
                        segment.baseOffset(), segment.size(), segment.aborted().checksum()));
            }
        }
        return all;
    }
}
