package io.ottla.http.rest.stream.position;

import java.util.List;

/**
 * What a reader is told when its position is not in the log (safety rule H2).
 *
 * @param recreated whether the position belongs to a deleted topic of the same name
 * @param moves at least one
 */
public record Gap(boolean recreated, List<Move> moves) {
    /** A reader that wanted {@code offset} next goes on at {@code nextOffset}. */
    public record Move(int partition, long offset, long nextOffset) {}

    /** The cause, for people. */
    public String message() {
        if (recreated) {
            return "The topic was deleted and created again";
        }
        Move first = moves.get(0);
        String cause = first.nextOffset() > first.offset()
                ? "Offsets " + first.offset() + " to " + (first.nextOffset() - 1) + " of partition " + first.partition()
                        + " were deleted before they were read"
                : "Partition " + first.partition() + " has lost or replaced the records before offset "
                        + first.offset();
        return moves.size() == 1 ? cause : cause + ", and " + moves.size() + " partitions have such a gap";
    }
}
