package io.ottla.http.rest.stream.position;

import java.util.List;

/**
 * What a reader is told when it cannot get every record after its position (safety rule H2).
 *
 * @param moves at least one
 */
public record Gap(Cause cause, List<Move> moves) {
    /** Why records are missing. */
    public enum Cause {
        /** A log lacks the position, or has other records before it. */
        RECORDS_GONE,
        /** The position belongs to a deleted topic of the same name. */
        TOPIC_RECREATED,
        /** Compaction may have removed tombstones that the reader has not got. */
        DELETIONS_EXPIRED
    }

    /** A reader that wanted {@code offset} next goes on at {@code nextOffset}. */
    public record Move(int partition, long offset, long nextOffset) {}

    /** The cause, for people. */
    public String message() {
        return switch (cause) {
            case TOPIC_RECREATED -> "The topic was deleted and created again";
            case DELETIONS_EXPIRED ->
                "The reader was behind for longer than delete.retention.ms, and may miss that keys were deleted";
            case RECORDS_GONE ->
                firstMove() + (moves.size() == 1 ? "" : ", and " + moves.size() + " partitions have such a gap");
        };
    }

    private String firstMove() {
        Move first = moves.get(0);
        return first.nextOffset() > first.offset()
                ? "Offsets " + first.offset() + " to " + (first.nextOffset() - 1) + " of partition " + first.partition()
                        + " were deleted before they were read"
                : "Partition " + first.partition() + " has lost or replaced the records before offset "
                        + first.offset();
    }
}
