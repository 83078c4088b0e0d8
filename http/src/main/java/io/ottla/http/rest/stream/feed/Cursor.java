package io.ottla.http.rest.stream.feed;

import io.ottla.http.rest.stream.position.Position;
import org.apache.kafka.common.TopicPartition;

/** How far one stream has read one partition. Changed by the one reader that has the stream at a time. */
public final class Cursor {
    private final TopicPartition partition;
    private final long end;
    private long next;

    /** A leader epoch in which the log had the records before {@link #next}, and the leader's when the stream began. */
    private int epoch = Position.NO_EPOCH;

    private int leaderEpoch = Position.NO_EPOCH;

    /**
     * A cursor.
     *
     * @param next the first offset that is wanted
     * @param end the first offset that is not; {@code Long.MAX_VALUE} for a stream without end
     */
    public Cursor(TopicPartition partition, long next, long end) {
        this.partition = partition;
        this.next = next;
        this.end = end;
    }

    /** The log had the records before the cursor in the first epoch, and has a leader in the second. */
    public void setEpochs(int known, int ofLeader) {
        epoch = known;
        leaderEpoch = ofLeader;
    }

    int epoch() {
        return epoch;
    }

    int leaderEpoch() {
        return leaderEpoch;
    }

    /** Whether the leader is yet to confirm that it has the records before the cursor. */
    boolean isUnconfirmed() {
        return epoch < leaderEpoch;
    }

    /** Returns whether the epoch is a later one. */
    boolean raiseEpoch(int later) {
        boolean rises = later > epoch;
        epoch = Math.max(epoch, later);
        return rises;
    }

    TopicPartition partition() {
        return partition;
    }

    /** The next offset that is wanted. */
    long next() {
        return next;
    }

    /** The first offset that is not wanted. */
    long end() {
        return end;
    }

    /** Whether the record is one that was not seen yet. */
    boolean wants(long offset) {
        return offset >= next && offset < end;
    }

    /** Everything below this offset has been seen. */
    void advanceTo(long offset) {
        next = Math.max(next, offset);
    }

    /** The partition has nothing where the cursor stands; it goes on there. */
    void moveTo(long offset) {
        next = offset;
    }

    boolean isDone() {
        return next >= end;
    }
}
