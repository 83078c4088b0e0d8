package io.ottla.storage;

import java.io.IOException;

/**
 * Whether a power failure could still undo a truncation. Until it cannot, the log takes no new record or leader epoch: the old records
 * would return below a newer watermark, and pass for those of a newer epoch.
 *
 * <p>The log's notes tell the next process of it. That needs no fsync, because it matters only while the power stays. Used by the log's
 * single writer.
 */
public final class UnforcedCut {
    private final LogNotes notes;
    private boolean pending;

    UnforcedCut(LogNotes notes) {
        this.notes = notes;
        this.pending = notes.hasUnforcedCut();
    }

    /** Call before the log is truncated. */
    void begin() throws IOException {
        pending = true;
        notes.setUnforcedCut(true);
    }

    public boolean isPending() {
        return pending;
    }

    /** Call once the segments and the folder have been fsynced. */
    void forced() throws IOException {
        if (pending) {
            notes.setUnforcedCut(false);
        }
        pending = false;
    }
}
