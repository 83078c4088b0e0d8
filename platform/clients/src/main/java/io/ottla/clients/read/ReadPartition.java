package io.ottla.clients.read;

import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.requests.FetchRequest;
import org.jspecify.annotations.Nullable;

/** How far a reader is in one partition. */
final class ReadPartition {
    private static final int NO_EPOCH = -1;

    final TopicPartition id;
    long until;

    /** The end of what may be read, as of the last fetch. */
    OptionalLong end = OptionalLong.empty();

    /** Its position is not in the log, so it is not fetched until the leader has named another. */
    boolean needsReset;

    /** It is not fetched before this time. */
    long dueMs = Long.MIN_VALUE;

    @Nullable
    FetchedBatches fetched;

    private long position;

    /** Of the offset before the position. */
    private int epoch = NO_EPOCH;

    /** Whether the next fetch asks any leader for the records of that epoch. */
    private boolean doubted;

    /** The leader that has last answered a fetch at its position. */
    private Leaders.@Nullable Leader answeredBy;

    ReadPartition(TopicPartition id, long position) {
        this.id = id;
        this.position = position;
    }

    long position() {
        return position;
    }

    /** Takes the position of its batches. Returns whether it has moved. */
    boolean follow(FetchedBatches batches) {
        boolean moves = batches.position() > position;
        if (moves) {
            position = batches.position();
            epoch = batches.epoch();
        }
        return moves;
    }

    void moveTo(long offset) {
        drop();
        position = offset;
        epoch = NO_EPOCH;
        doubted = false;
        needsReset = false;
        end = OptionalLong.empty();
    }

    int epoch() {
        return epoch;
    }

    /** The records before the position are of this epoch or earlier ones, and may be gone. */
    void doubt(int ofRecords) {
        moveTo(position);
        epoch = ofRecords;
        doubted = true;
    }

    void drop() {
        if (fetched != null) {
            fetched.close();
            fetched = null;
        }
    }

    /** A new leader is asked whether it has the last record that was read (KIP-320). */
    FetchRequest.PartitionData request(Leaders.Leader leader, int maxBytes) {
        boolean compares = doubted
                || (epoch != NO_EPOCH
                        && answeredBy != null
                        && answeredBy.topicId().equals(leader.topicId())
                        && !answeredBy.epoch().equals(leader.epoch()));
        return new FetchRequest.PartitionData(
                Uuid.ZERO_UUID,
                position,
                FetchRequest.INVALID_LOG_START_OFFSET,
                maxBytes,
                leader.epoch(),
                compares ? Optional.of(epoch) : Optional.empty());
    }

    /** Whether a fetch that was sent before the doubt cannot answer it. */
    boolean ignores(FetchRequest.PartitionData request) {
        return doubted && !request.lastFetchedEpoch.equals(Optional.of(epoch));
    }

    void answeredBy(Leaders.Leader leader) {
        doubted = false;
        answeredBy = leader;
    }
}
