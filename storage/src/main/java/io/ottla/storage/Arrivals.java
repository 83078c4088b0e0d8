package io.ottla.storage;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * When the cluster took the records whose timestamps do not tell, such as a backfill (safety rule S2). A leader marks those records, and
 * every copy of the log takes the marks along. A log whose timestamps are the present has none. Immutable.
 *
 * <p>A mark never makes a segment younger than its last write. So a mark that a truncation has outdated does no harm.
 *
 * @param marks offsets and times both rise strictly
 */
public record Arrivals(List<Mark> marks) {
    /** No record was late. */
    public static final Arrivals NONE = new Arrivals(List.of());

    static final int MAX_MARKS = 256;

    private static final int MARK_BYTES = 2 * Long.BYTES;
    private static final int STEPS_IN_A_RETENTION = 100;
    private static final long LEAST_STEP_MS = 1_000;
    private static final long LONGEST_STEP_MS = 3_600_000;

    /** A timestamp that is older than this, or than a step, is not the present. */
    private static final long LATE_MS = 60_000;

    /** The late records from this offset up to the next mark had arrived by this wall time. */
    public record Mark(long offset, long byMs) {}

    /** Sorts the marks, and drops those that earlier ones cover. Beyond the bound, the two that span the least time become one. */
    public Arrivals {
        List<Mark> rising = new ArrayList<>();
        marks.stream()
                .sorted(Comparator.comparingLong(Mark::offset)
                        .thenComparing(Comparator.comparingLong(Mark::byMs).reversed()))
                .forEachOrdered(mark -> {
                    if (mark.byMs()
                            > (rising.isEmpty()
                                    ? 0
                                    : rising.get(rising.size() - 1).byMs())) {
                        rising.add(mark);
                    }
                    if (rising.size() > MAX_MARKS) {
                        mergeNearest(rising);
                    }
                });
        marks = List.copyOf(rising);
    }

    private static void mergeNearest(List<Mark> marks) {
        int nearest = 2;
        for (int index = 3; index < marks.size(); index++) {
            nearest = mergedSpanMs(marks, index) < mergedSpanMs(marks, nearest) ? index : nearest;
        }
        Mark later = marks.remove(nearest);
        marks.set(nearest - 1, new Mark(marks.get(nearest - 1).offset(), later.byMs()));
    }

    private static long mergedSpanMs(List<Mark> marks, int index) {
        return marks.get(index).byMs() - marks.get(index - 2).byMs();
    }

    /** Reads {@link #bytes}, up to the bound. */
    public static Arrivals parse(ByteBuffer bytes) {
        List<Mark> marks = new ArrayList<>();
        while (bytes.remaining() >= MARK_BYTES && marks.size() < MAX_MARKS) {
            marks.add(new Mark(bytes.getLong(), bytes.getLong()));
        }
        return marks.isEmpty() ? NONE : new Arrivals(marks);
    }

    /** The offset and the time of each mark, eight bytes each. */
    public byte[] bytes() {
        ByteBuffer bytes = ByteBuffer.allocate(marks.size() * MARK_BYTES);
        marks.forEach(mark -> bytes.putLong(mark.offset()).putLong(mark.byMs()));
        return bytes.array();
    }

    /** Whether no record was late. */
    public boolean isEmpty() {
        return marks.isEmpty();
    }

    /**
     * The marks after a leader has taken a batch. A new mark covers the next hundredth of the retention, because storing it takes fsyncs.
     *
     * @param timestampMs the batch's largest timestamp; negative if it has none
     */
    public Arrivals taking(long offset, long timestampMs, long retentionMs, long nowMs) {
        long stepMs = retentionMs < 0
                ? LONGEST_STEP_MS
                : Math.min(LONGEST_STEP_MS, Math.max(LEAST_STEP_MS, retentionMs / STEPS_IN_A_RETENTION));
        return timestampMs >= nowMs - Math.min(stepMs, LATE_MS) || at(offset) >= nowMs
                ? this
                : and(new Arrivals(List.of(new Mark(offset, nowMs + stepMs))));
    }

    /** These marks together with those of another copy of the log. */
    Arrivals and(Arrivals other) {
        for (Mark mark : other.marks) {
            if (at(mark.offset()) < mark.byMs()) {
                List<Mark> both = new ArrayList<>(marks);
                both.addAll(other.marks);
                return new Arrivals(both);
            }
        }
        return this;
    }

    /** The marks that concern the records from this offset on. */
    public Arrivals from(long offset) {
        int first = floorIndex(offset);
        return first <= 0 ? this : new Arrivals(marks.subList(first, marks.size()));
    }

    /** The marks that concern the records below this offset. */
    public Arrivals below(long offset) {
        return new Arrivals(marks.subList(0, floorIndex(offset - 1) + 1));
    }

    /**
     * When the last late record below this offset had arrived; negative if there is none.
     *
     * @param writtenMs when the records below the offset were written to this copy, or 0 if that is unknown. They had arrived by then
     */
    public long lastBelowMs(long offset, long writtenMs) {
        return writtenMs > 0 ? Math.min(at(offset - 1), writtenMs) : at(offset - 1);
    }

    /** The time of the mark that covers this offset; negative without one. */
    long at(long offset) {
        int index = floorIndex(offset);
        return index < 0 ? -1 : marks.get(index).byMs();
    }

    /** Searches from the end, where appends and most fetches are. */
    private int floorIndex(long offset) {
        int index = marks.size() - 1;
        while (index >= 0 && marks.get(index).offset() > offset) {
            index--;
        }
        return index;
    }
}
