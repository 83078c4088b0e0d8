package io.ottla.mirror.flow.offsets;

/**
 * A run of records with consecutive offsets in both clusters.
 *
 * @param upstream the source offset of the last record
 * @param downstream the target offset of the last record
 * @param length the number of records; 1 in a sync that MirrorMaker wrote
 */
public record OffsetSync(long upstream, long downstream, long length) {
    long firstUpstream() {
        return upstream - length + 1;
    }

    boolean isContinuedBy(OffsetSync next) {
        return next.upstream - upstream == next.length && next.downstream - downstream == next.length;
    }
}
