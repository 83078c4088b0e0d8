package io.ottla.storage;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Offsets that a log has held and cannot serve (safety rule R11).
 *
 * @param from the first missing offset
 * @param to the offset at which the log goes on
 * @param undecidedFrom where the first transaction begins whose marker may have been in the hole; {@code from} if that is no matter
 * @param damage the bytes that held them; null if their file was missing or too short when the log was opened
 */
public record Hole(
        long from, long to, long undecidedFrom, @Nullable Damage damage) {
    /** Bytes in the file of the segment with this base offset that are wrong or cannot be read. */
    public record Damage(long segment, int start, int end) {}

    /** A hole between two segments. */
    public Hole(long from, long to, long undecidedFrom) {
        this(from, to, undecidedFrom, null);
    }

    /** A hole within a segment. The segment's transaction index still tells of the markers in it. */
    Hole(long from, long to, Damage damage) {
        this(from, to, from, damage);
    }

    /** What is wrong, for people. */
    public String describe() {
        String why = damage == null
                ? "a segment file is missing or too short"
                : "the bytes " + damage.start() + " to " + (damage.end() - 1) + " of "
                        + SegmentFiles.path(Path.of(""), damage.segment(), SegmentFiles.LOG)
                        + " are wrong or unreadable";
        return "the records at offsets " + from + " to " + (to - 1) + " are gone: " + why;
    }
}
