package io.ottla.tier.state;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Where a leader's log has ended at some wall times. They tell up to when a copy is whole. Immutable.
 *
 * @param marks the oldest first
 */
public record WholeMarks(List<WholeMarks.Mark> marks) {
    /** Of a log that was not seen yet. */
    public static final WholeMarks NONE = new WholeMarks(List.of());

    private static final int MAX_MARKS = 32;

    /** Every record from before this time lies below this offset. */
    public record Mark(long wallMs, long end) {}

    /** With a later mark. When there are too many, every second one goes. */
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

    /** With what a manifest says, which is older than all marks. */
    public WholeMarks from(long wallMs, long end) {
        List<Mark> all = new ArrayList<>(marks);
        all.add(0, new Mark(wallMs, end));
        return new WholeMarks(all);
    }

    /** Without the marks that a copy with this end has passed, but for the last of them. */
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
