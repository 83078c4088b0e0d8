package io.ottla.connect.offsets.state;

/**
 * What to do with the polls of a source that has asked for a retry. Some plugins go on where they were. Others, such as Debezium's, go
 * back to their stored offset, and return the records again that have waited for the end of a shared offset.
 */
public enum AfterRetry {
    /** An empty poll does not show that the plugin has nothing more, because it may be waiting for its next try. */
    WAIT,
    /** The poll's records follow the earlier ones. */
    GO_ON,
    /** The run ends without writing the held records. The next run reads them again from the stored offset. */
    RESTART;

    /**
     * Judges a poll.
     *
     * @param holdsRecords whether records from before the retry are not written
     * @param hasReadOffsets whether the plugin has read its stored offsets since it returned those
     * @param isLongAgo whether the retry is so long ago that the plugin counts as idle
     */
    public static AfterRetry of(boolean isEmpty, boolean holdsRecords, boolean hasReadOffsets, boolean isLongAgo) {
        if (isEmpty) {
            return holdsRecords && isLongAgo ? RESTART : WAIT;
        }
        return holdsRecords && hasReadOffsets ? RESTART : GO_ON;
    }
}
