package io.ottla.storage.segment;

import io.ottla.storage.segment.Hole.DamagedBytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a log's segments must hold (safety rule R11). {@code LogNotes} stores it as these lines:
 *
 * <pre>
 * start 0                  the first segment's offset
 * whole 0 1048201 977      a segment's offset and bytes, and the offset of the next one
 * aborts 0 1048201 3041877 a segment's offset and bytes, and the checksum of its transaction index
 * lost 977 1954 3041877    the offsets of a segment that is missing or short, and the checksum of its transaction index
 * cut 1500                 a hole ends here, and may lie above the recovery point
 * gap 5000000000           the segment before this offset may end earlier
 * damage 0 4096 8192 5 9   a segment's offset, its damaged bytes, and the offsets that they held
 * </pre>
 */
public record SegmentNotes(
        long start,
        Set<Whole> whole,
        Set<Long> gaps,
        List<DamagedBytes> damaged,
        List<Aborts> aborts,
        List<Covered> lost,
        Set<Long> holeEnds) {
    /** A sealed segment that no hole separates from the next one. */
    public record Whole(long baseOffset, int bytes, long nextOffset) {}

    /** A segment of this size has a transaction index with this checksum. */
    public record Aborts(long baseOffset, int bytes, long checksum) {}

    /** The transaction index of the segment with these offsets had this checksum; 0 if there was none. */
    public record Covered(long baseOffset, long nextOffset, long checksum) {}

    /** Notes with only the first segment's offset. */
    public static SegmentNotes startingAt(long start) {
        return new SegmentNotes(start, Set.of(), Set.of(), List.of(), List.of(), List.of(), Set.of());
    }

    /** The end offset of the last noted hole; 0 without a hole. */
    public long lastHoleEnd() {
        return holeEnds.stream().reduce(0L, Math::max);
    }

    /** The transaction indexes of all sealed segments, also of the lost ones, in order. */
    public List<Covered> covered() {
        Map<Long, Long> checksums = new HashMap<>();
        aborts.forEach(one -> checksums.put(one.baseOffset(), one.checksum()));
        Stream<Covered> present = whole.stream()
                .map(one ->
                        new Covered(one.baseOffset(), one.nextOffset(), checksums.getOrDefault(one.baseOffset(), 0L)));
        return Stream.concat(lost.stream(), present)
                .distinct()
                .sorted(Comparator.comparingLong(Covered::baseOffset))
                .toList();
    }

    /** Drops the noted sizes of segments whose files are about to be replaced. */
    public SegmentNotes withoutSizesOf(Set<Long> baseOffsets) {
        Set<Whole> others = new HashSet<>(whole);
        others.removeIf(one -> baseOffsets.contains(one.baseOffset()));
        return new SegmentNotes(start, others, gaps, damaged, aborts, covered(), holeEnds);
    }

    /** Drops the sizes and positions of damaged notes. A wrong size would set a segment aside, and a wrong position overwrite it. */
    public SegmentNotes withoutBytes() {
        return new SegmentNotes(start, Set.of(), gaps, List.of(), aborts, lost, holeEnds);
    }

    public SegmentNotes withHoleEnds(Set<Long> all) {
        return new SegmentNotes(start, whole, gaps, damaged, aborts, lost, all);
    }

    /** Adds a gap after each of these segments. */
    public SegmentNotes withGapsBehind(Collection<Whole> segments) {
        Set<Whole> allWhole = new HashSet<>(whole);
        allWhole.addAll(segments);
        Set<Long> allGaps = new HashSet<>(gaps);
        segments.forEach(one -> allGaps.add(one.nextOffset()));
        return new SegmentNotes(start, allWhole, allGaps, damaged, aborts, lost, holeEnds);
    }

    /** Whether it lists a gap or a hole. All else can be read from the segments again. */
    public boolean hasExceptions() {
        return !gaps.isEmpty() || !damaged.isEmpty() || !lost.isEmpty() || !holeEnds.isEmpty();
    }

    /** Parses lines that are split into words. The first line is the "start" line. */
    public static SegmentNotes parse(List<String[]> lines) {
        Set<Whole> whole = new HashSet<>();
        Set<Long> gaps = new HashSet<>();
        List<DamagedBytes> damaged = new ArrayList<>();
        List<Aborts> aborts = new ArrayList<>();
        List<Covered> lost = new ArrayList<>();
        Set<Long> holeEnds = new HashSet<>();
        for (String[] words : lines.subList(1, lines.size())) {
            long[] value = Stream.of(words).skip(1).mapToLong(Long::parseLong).toArray();
            switch (words[0]) {
                case "gap" -> gaps.add(value[0]);
                case "cut" -> holeEnds.add(value[0]);
                case "aborts" -> aborts.add(new Aborts(value[0], (int) value[1], value[2]));
                case "lost" -> lost.add(new Covered(value[0], value[1], value[2]));
                case "damage" ->
                    damaged.add(new DamagedBytes(value[3], value[4], value[0], (int) value[1], (int) value[2]));
                default -> whole.add(new Whole(value[0], (int) value[1], value[2]));
            }
        }
        return new SegmentNotes(Long.parseLong(lines.get(0)[1]), whole, gaps, damaged, aborts, lost, holeEnds);
    }

    public String text() {
        StringBuilder text = new StringBuilder(line("start", start));
        whole.stream()
                .sorted(Comparator.comparingLong(Whole::baseOffset))
                .forEach(one -> text.append(line("whole", one.baseOffset(), one.bytes(), one.nextOffset())));
        aborts.forEach(one -> text.append(line("aborts", one.baseOffset(), one.bytes(), one.checksum())));
        lost.forEach(one -> text.append(line("lost", one.baseOffset(), one.nextOffset(), one.checksum())));
        holeEnds.stream().sorted().forEach(end -> text.append(line("cut", end)));
        gaps.stream().sorted().forEach(next -> text.append(line("gap", next)));
        damaged.forEach(
                one -> text.append(line("damage", one.segment(), one.start(), one.end(), one.from(), one.to())));
        return text.toString();
    }

    private static String line(Object... words) {
        return Stream.of(words).map(String::valueOf).collect(Collectors.joining(" ", "", "\n"));
    }
}
