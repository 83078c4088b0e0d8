package io.ottla.parts;

/**
 * The schema ids that a cluster may have given out and forgotten (safety rule D1).
 *
 * @param upTo all up to this one
 * @param stoppedSeconds the length of its long stops together. Its folders may have been put back in each
 * @param lastStopEnd when the last of those ended, in seconds from the start of 2026
 */
public record SchemaIdGaps(int upTo, int stoppedSeconds, int lastStopEnd) {
    /** Of a cluster that has always run. */
    public static final SchemaIdGaps NONE = new SchemaIdGaps(0, 0, 0);
}
