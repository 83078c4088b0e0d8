package io.ottla.tier.read;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.Tiering;
import io.ottla.storage.Arrivals;
import io.ottla.storage.BatchRange;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.tier.format.BackupKey;
import io.ottla.tier.format.EmptyBatch;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Summary;
import io.ottla.tier.store.StoreException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Reads a backup's batches in clear, from the first to the last. Waits for the store. */
public record Loader(Indexes indexes, Optional<BackupKey> key) {
    private static final long BYTES_AT_ONCE = 4 << 20;

    /** See {@link Tiering#load}. The pointer may end before its manifest does. */
    public Tiering.Loaded load(TierPointer load, long offset) throws IOException {
        Entry entry = indexes.catalog(load.manifest().orElseThrow()).entryOf(Math.min(offset, load.end() - 1));
        Summary summary = indexes.summary(entry);
        List<AbortedTransaction> aborted = summary.aborted().stream()
                .filter(one -> one.firstOffset() < load.end())
                .toList();
        if (offset >= load.end()) {
            return new Tiering.Loaded(ByteBuffer.allocate(0), aborted, Arrivals.NONE);
        }
        int index = summary.chunkOf(offset);
        ByteBuffer batches = index == summary.chunks().size()
                ? ByteBuffer.allocate(0)
                : between(
                        read(Chunks.of(entry, summary, index, BYTES_AT_ONCE, Long.MAX_VALUE), summary),
                        offset,
                        load.end());
        // Compaction may have taken the last batches before an end, and their offsets must not be given again.
        return new Tiering.Loaded(
                batches.hasRemaining()
                        ? batches
                        : ByteBuffer.wrap(
                                EmptyBatch.of(offset, Math.min(entry.nextOffset(), load.end()) - 1, load.lastEpoch())),
                aborted,
                new Arrivals(summary.arrivals()));
    }

    private ByteBuffer read(Chunks chunks, Summary summary) throws IOException {
        ByteArrayOutputStream stored = new ByteArrayOutputStream((int) chunks.bytes());
        chunks.load(indexes.store(), stored);
        byte[] bytes = stored.toByteArray();
        if (summary.salt().isEmpty()) {
            return ByteBuffer.wrap(bytes);
        }
        BackupKey known = key.orElseThrow(() -> new StoreException(
                StoreException.Kind.DAMAGED, "it is encrypted, and this node has no ottla.backup.key"));
        ByteBuffer clear = ByteBuffer.allocate(bytes.length);
        int position = 0;
        for (BatchRange range : chunks.ranges()) {
            clear.put(known.open(
                    summary.salt().get(),
                    range.firstOffset(),
                    Arrays.copyOfRange(bytes, position, position + range.bytes())));
            position += range.bytes();
        }
        return clear.flip();
    }

    private static ByteBuffer between(ByteBuffer batches, long from, long below) {
        int first = 0;
        int end = 0;
        for (RecordBatch batch :
                MemoryRecords.readableRecords(batches.duplicate()).batches()) {
            first += batch.lastOffset() < from ? batch.sizeInBytes() : 0;
            end += batch.baseOffset() < below ? batch.sizeInBytes() : 0;
        }
        return batches.slice(first, Math.max(0, end - first));
    }
}
