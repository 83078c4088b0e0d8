package io.ottla.storage.segment;

import io.ottla.storage.recovery.Range;
import java.nio.file.Path;
import java.util.List;

/** The offsets {@code [from, to)}, whose records a log should have but cannot serve (safety rule R11). */
public sealed interface Hole {
    long from();

    long to();

    /** Describes the damage for an operator. */
    default String describe() {
        String why = this instanceof DamagedBytes bytes
                ? "the bytes " + bytes.start() + " to " + (bytes.end() - 1) + " of "
                        + SegmentFiles.path(Path.of(""), bytes.segment(), SegmentFiles.LOG)
                        + " are wrong or unreadable"
                : "a segment file is missing or too short";
        return "the records at offsets " + from() + " to " + (to() - 1) + " are gone: " + why;
    }

    /**
     * A hole between two segments.
     *
     * @param undecidedFrom the first offset of the earliest transaction whose marker may have been in the hole; {@code from} if none
     */
    record MissingRange(long from, long to, long undecidedFrom) implements Hole {}

    /** A hole in the bytes {@code [start, end)} of the segment with this base offset. Its transaction index still has the hole's aborts. */
    record DamagedBytes(long from, long to, long segment, int start, int end) implements Hole {
        public static DamagedBytes of(Range range) {
            return new DamagedBytes(range.from(), range.to(), range.segment(), range.start(), range.end());
        }

        /** Selects the holes that lie within a segment file, in order. */
        public static List<DamagedBytes> in(List<Hole> holes) {
            return holes.stream()
                    .filter(DamagedBytes.class::isInstance)
                    .map(DamagedBytes.class::cast)
                    .toList();
        }
    }
}
