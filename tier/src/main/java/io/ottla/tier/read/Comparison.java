package io.ottla.tier.read;

import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Summary;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Compares a local log with a manifest's records. Two logs that have differed once stay different, so it bisects. Waits for disk and store. */
public record Comparison(Indexes indexes, Catalog catalog, LogView log) {
    /** Tells a batch from any other. */
    private record Identity(long baseOffset, int leaderEpoch, long checksum) {}

    /** The first offset at which both have a record, and not the same. */
    public OptionalLong firstDifference() throws IOException {
        long low = Math.max(log.localStartOffset(), catalog.manifest().start());
        long high = Math.min(log.logEndOffset(), catalog.manifest().end()) - 1;
        if (high < low || isSameAt(high)) {
            return OptionalLong.empty();
        }
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (isSameAt(middle)) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return OptionalLong.of(low);
    }

    /** A mirror's offsets may have gaps, in which one side has no batch to show. */
    private boolean isSameAt(long offset) throws IOException {
        Optional<Identity> own = find(local(offset), offset);
        Optional<Identity> stored = find(stored(offset), offset);
        return own.isEmpty() || stored.isEmpty() || own.equals(stored);
    }

    private static Optional<Identity> find(ByteBuffer batches, long offset) {
        for (RecordBatch batch : MemoryRecords.readableRecords(batches).batches()) {
            if (batch.lastOffset() >= offset) {
                return Optional.of(new Identity(batch.baseOffset(), batch.partitionLeaderEpoch(), batch.checksum()));
            }
        }
        return Optional.empty();
    }

    private ByteBuffer local(long offset) throws IOException {
        if (!(log.read(offset, 1, log.logEndOffset(), true) instanceof ReadResult.Read read)) {
            throw new IOException("the log has lost offset " + offset + " while it was compared with the store");
        }
        try {
            ByteBuffer batch = ByteBuffer.allocate(read.slice().length());
            read.slice().copyTo(batch);
            return batch.flip();
        } finally {
            read.slice().release();
        }
    }

    private ByteBuffer stored(long offset) throws IOException {
        Entry entry = catalog.entryOf(offset);
        Summary summary = indexes.summary(entry);
        int index = summary.chunkOf(offset);
        ByteArrayOutputStream chunk = new ByteArrayOutputStream();
        if (index < summary.chunks().size()) {
            Chunks.of(entry, summary, index, 0, Long.MAX_VALUE).load(indexes, chunk);
        }
        return ByteBuffer.wrap(chunk.toByteArray());
    }
}
