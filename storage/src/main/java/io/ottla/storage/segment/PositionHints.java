package io.ottla.storage.segment;

import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Caches the file positions at which recent appends to a segment ended. Followers, waiting consumers and the high watermark ask for those
 * offsets next. Any thread; a lost hint only costs an index lookup.
 */
final class PositionHints {
    static final int NONE = -1;

    private static final int SLOTS = 16;

    private final AtomicReferenceArray<Hint> hints = new AtomicReferenceArray<>(SLOTS);
    private int next;

    private record Hint(long offset, int position) {}

    /** Notes that the batch at this position is the first at or after the offset. Only the segment's writer calls this. */
    void add(long offset, int position) {
        hints.setRelease(next, new Hint(offset, position));
        next = (next + 1) % SLOTS;
    }

    int find(long offset) {
        for (int slot = 0; slot < SLOTS; slot++) {
            Hint hint = hints.getAcquire(slot);
            if (hint != null && hint.offset == offset) {
                return hint.position;
            }
        }
        return NONE;
    }
}
