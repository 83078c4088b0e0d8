package io.ottla.mirror.flow.progress;

/**
 * The end of what a flow has committed to a copy.
 *
 * @param lastRecord the target offset of the last record
 * @param hasMarker whether a commit marker follows it
 */
public record CopyEnd(long lastRecord, boolean hasMarker) {
    public static final CopyEnd UNKNOWN = new CopyEnd(-1, false);

    /** The lowest offset that a later record can get, unless the target has lost something. */
    public long next() {
        return lastRecord + (hasMarker ? 2 : 1);
    }
}
