package io.ottla.storage.recovery;

/**
 * A part of a log as a survey has found it. The ranges of a log follow each other without a gap.
 *
 * @param segment the base offset of the segment that has the bytes {@code [start, end)}
 * @param to the offset after the range; {@link #OPEN_END} if it is unknown
 */
public record Range(long segment, int start, int end, long from, long to, Finding finding, Note note) {
    /** The end offset of the bytes after a log's last intact batch, whose offsets are unknown. */
    public static final long OPEN_END = Long.MAX_VALUE;

    /** What the segment files show. */
    public enum Finding {
        /** Batches that were read and are intact, or that are trusted without a read. */
        INTACT,
        /** The offsets between the log's start and its first segment. */
        MISSING_START,
        /** The offsets between a segment's last batch and the next segment. */
        MISSING,
        /** Damage that the notes list, or a file that ends within a batch, in a segment that is not read whole. */
        KNOWN_DAMAGE,
        /** Bytes that are no intact batch. Intact batches follow in the same file. */
        DAMAGED,
        /** Bytes that are no intact batch, up to the end of the file. */
        DAMAGED_END,
        /** Bytes that cannot be read, or a sealed file that has grown while the node was shut down. */
        UNUSABLE,
        /** The log's last batch, if {@link Trust#doubts} it. */
        DOUBTFUL,
        /** A segment that begins within the one before it. */
        OVERLAP
    }

    /** What the log's notes say of the range. */
    public enum Note {
        /** The log has no notes, or they list a gap here beside another size of the segment. */
        UNSURE,
        /** The notes list neither a gap nor a hole here. */
        NOTHING,
        /** The notes list a gap here, and the segment has its noted size. */
        GAP,
        /** The notes list a hole that ends here or later. */
        HOLE
    }
}
