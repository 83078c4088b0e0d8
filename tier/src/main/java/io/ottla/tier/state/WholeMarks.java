package io.ottla.tier.state;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Where a leader's log has ended at some wall times. The marks show up to which time a copy is complete. Immutable.
 *
 * @param marks the oldest first
 */
public record WholeMarks(List<WholeMarks.Mark> marks) {
    /** The marks of a log that was not seen yet. */
    public static final WholeMarks NONE = new WholeMarks(List.of());

    private static final int MAX_MARKS = 32;

    /** Every record from before this time lies below this offset. */
    public record Mark(long wallMs, long end) {}

    /** These marks and a later one. When there are too many, every second mark is dropped. */
    public WholeMarks with(long wallMs, long end) {
        List<Mark> kept = new ArrayList<>(
                marks.size() < MAX_MARKS
                        ? marks
                        : IntStream.range(0, marks.size())
                                .filter(index -> index % 2 == 0)
                                .mapToObj(marks::get)
                                .toList());
        kept.removeIf(mark -> mark.end() >= end);
        kept.add(new Mark(wallMs, end));
        return new WholeMarks(kept);
    }

    /** These marks and the mark of a manifest, which is older than all of them. */
    public WholeMarks from(long wallMs, long end) {
        List<Mark> all = new ArrayList<>(marks);
        all.add(0, new Mark(wallMs, end));
        return new WholeMarks(all);
    }

    /** These marks without those that a copy with this end has passed. The last passed mark stays. */
    public WholeMarks storedTo(long end) {
        int passed = (int) marks.stream().takeWhile(mark -> mark.end() <= end).count();
        return passed <= 1 ? this : new WholeMarks(List.copyOf(marks.subList(passed - 1, marks.size())));
    }

    /** A copy with this end has all records from before this wall time; 0 if no such time is known. */
    public long wholeMs(long end) {
        return marks.stream()
                .filter(mark -> mark.end() <= end)
                .mapToLong(Mark::wallMs)
                .max()
                .orElse(0);
    }
}
