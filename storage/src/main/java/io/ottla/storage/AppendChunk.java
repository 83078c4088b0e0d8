package io.ottla.storage;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.epoch.LeaderEpochs;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.producer.SequencedBatch;
import io.ottla.storage.producer.TransactionMarker;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Batches that are written together, with the producer state that they change. A control batch is a chunk of its own, so that the transaction
 * it ends is known before the write.
 */
public final class AppendChunk {
    private final ByteBuffer bytes;
    private final List<SequencedBatch> sequenced = new ArrayList<>(1);
    private final Optional<TransactionMarker> marker;
    private final long baseOffset;
    private final long lastOffset;
    private final long maxTimestamp;
    private final int records;

    private AppendChunk(ByteBuffer bytes) {
        this.bytes = bytes;
        int at = bytes.position();
        baseOffset = BatchHeader.baseOffset(bytes, at);
        marker = BatchHeader.isControl(bytes, at) ? TransactionMarker.read(bytes, at) : Optional.empty();
        long max = BatchHeader.NONE;
        int count = 0;
        int last = at;
        for (; at < bytes.limit(); at += BatchHeader.sizeInBytes(bytes, at)) {
            last = at;
            max = Math.max(max, BatchHeader.maxTimestamp(bytes, at));
            count += BatchHeader.recordCount(bytes, at);
            if (BatchHeader.producerId(bytes, at) >= 0 && !BatchHeader.isControl(bytes, at)) {
                sequenced.add(SequencedBatch.read(bytes, at));
            }
        }
        lastOffset = BatchHeader.lastOffset(bytes, last);
        maxTimestamp = max;
        records = count;
    }

    /** Takes the first chunk from a buffer that is positioned at a batch, and advances the position past the chunk. */
    public static AppendChunk takeFrom(ByteBuffer batches) {
        int start = batches.position();
        int end = start + BatchHeader.sizeInBytes(batches, start);
        if (!BatchHeader.isControl(batches, start)) {
            // A chunk goes into one segment, whose offsets span 31 bits.
            long base = BatchHeader.baseOffset(batches, start);
            while (end < batches.limit()
                    && !BatchHeader.isControl(batches, end)
                    && BatchHeader.lastOffset(batches, end) - base <= Integer.MAX_VALUE) {
                end += BatchHeader.sizeInBytes(batches, end);
            }
        }
        ByteBuffer bytes = batches.duplicate();
        bytes.limit(end);
        batches.position(end);
        return new AppendChunk(bytes);
    }

    public ByteBuffer bytes() {
        return bytes;
    }

    /** The data batches that have a producer id. */
    public List<SequencedBatch> sequenced() {
        return sequenced;
    }

    /** The transaction marker, if this chunk is one. */
    public Optional<TransactionMarker> marker() {
        return marker;
    }

    public long baseOffset() {
        return baseOffset;
    }

    public long lastOffset() {
        return lastOffset;
    }

    public long maxTimestamp() {
        return maxTimestamp;
    }

    public int records() {
        return records;
    }

    LeaderEpochs addEpochsTo(LeaderEpochs before) {
        LeaderEpochs epochs = before;
        for (int at = bytes.position(); at < bytes.limit(); at += BatchHeader.sizeInBytes(bytes, at)) {
            epochs = epochs.assignIfNewer(BatchHeader.leaderEpoch(bytes, at), BatchHeader.baseOffset(bytes, at));
        }
        return epochs;
    }

    void applyTo(ProducerStates producers) {
        sequenced.forEach(producers::append);
        marker.ifPresent(producers::append);
    }
}
