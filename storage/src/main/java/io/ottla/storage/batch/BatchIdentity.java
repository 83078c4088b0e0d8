package io.ottla.storage.batch;

import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Tells a batch from any other. A leader epoch alone does not: a start from older folders may give one out again.
 *
 * @param cleaned whether compaction has given it a delete horizon, and so another checksum
 */
public record BatchIdentity(
        long baseOffset,
        long lastOffset,
        int leaderEpoch,
        long producerId,
        int records,
        boolean cleaned,
        long checksum) {
    /** The first of these batches that ends at or after the offset. */
    public static Optional<BatchIdentity> from(long offset, ByteBuffer batches) {
        for (RecordBatch batch : MemoryRecords.readableRecords(batches).batches()) {
            if (batch.lastOffset() >= offset) {
                Integer records = batch.countOrNull();
                return Optional.of(new BatchIdentity(
                        batch.baseOffset(),
                        batch.lastOffset(),
                        batch.partitionLeaderEpoch(),
                        batch.producerId(),
                        records == null ? 0 : records,
                        batch.deleteHorizonMs().isPresent(),
                        batch.checksum()));
            }
        }
        return Optional.empty();
    }

    /** Whether both have records at common offsets, and compaction does not explain how they differ. */
    public boolean contradicts(BatchIdentity other) {
        if (records == 0 || other.records == 0 || lastOffset < other.baseOffset || other.lastOffset < baseOffset) {
            return false;
        }
        return baseOffset != other.baseOffset
                || lastOffset != other.lastOffset
                || producerId != other.producerId
                || (isUntouched() && other.isUntouched() && checksum != other.checksum);
    }

    private boolean isUntouched() {
        return !cleaned && records == lastOffset - baseOffset + 1;
    }
}
