package io.ottla.tier.state;

/**
 * How far the cache reads ahead of one reader that goes through small entries in order. Each entry costs two requests in a row, so many
 * must be under way at once. The owner synchronizes access.
 */
public final class ReadWindow {
    private static final int MAX_ENTRIES = 64;
    private static final int GROWTH = 4;

    private int entries = 1;
    private long readTo;
    private long askedTo;

    /** Whether the reader has read up to this offset. Another reader that follows it later needs a window of its own. */
    public boolean isAt(long offset) {
        return offset == readTo;
    }

    /** The reader has reached records that end before this offset. */
    public void moveTo(long offset) {
        readTo = offset;
    }

    /** The reader has reached a further entry. */
    public void widen() {
        entries = Math.min(MAX_ENTRIES, GROWTH * entries);
    }

    /** The window at this moment, within so many bytes of the cache. */
    public Room room(long maxBytes) {
        return new Room(entries, maxBytes);
    }

    /** Whether the entry at this offset is yet to be asked for. Each is asked for once; after a failure, its reader asks itself. */
    public boolean ask(long firstOffset) {
        boolean isNew = firstOffset > askedTo;
        askedTo = Math.max(askedTo, firstOffset);
        return isNew;
    }

    /** Counts the entries after the reader's, in their order. */
    public static final class Room {
        private int entriesLeft;
        private long bytesLeft;

        private Room(int entries, long bytes) {
            this.entriesLeft = entries;
            this.bytesLeft = bytes;
        }

        /** Whether the next entry, of this size, lies in the window. */
        public boolean takes(long bytes) {
            bytesLeft -= Math.max(CacheSpace.LEAST_BYTES, bytes);
            return --entriesLeft >= 0 && bytesLeft >= 0;
        }
    }
}
