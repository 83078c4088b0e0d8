package io.ottla.tier.read;

import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.Tiering;
import io.ottla.storage.Arrivals;
import io.ottla.tier.format.EmptyBatch;
import io.ottla.tier.format.Entry;
import io.ottla.tier.format.Summary;
import io.ottla.tier.store.SideBySide;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/** Reads a backup's batches in order, and decrypts those that are encrypted. Waits for the store. */
public record Loader(Indexes indexes, SideBySide reads) {
    private static final long BYTES_AT_ONCE = 4 << 20;
    private static final int ENTRIES_AT_ONCE = 1_024;

    /** A loader that reads small entries in parallel. */
    public Loader(Indexes indexes) {
        this(indexes, SideBySide.ofNode());
    }

    /** See {@link Tiering#load}. */
    public Optional<Tiering.Loaded> load(TierPointer load, long offset, Tiering.Tail tail) throws IOException {
        Catalog catalog = indexes.catalog(load.manifest().orElseThrow());
        long last = Math.min(offset, load.end()) - 1;
        int stored = catalog.manifest().epochOf(last);
        boolean continues =
                (tail.epoch() < 0 || stored < 0 || tail.epoch() == stored || tail.epoch() == load.lastEpoch())
                        && (tail.batch().isEmpty()
                                || !catalog.contradicts(tail.batch().get(), last));
        return continues ? Optional.of(load(load, offset)) : Optional.empty();
    }

    /** Reads the next batches of a load, for a reader that has no log to compare. The pointer may end before its manifest does. */
    public Tiering.Loaded load(TierPointer load, long offset) throws IOException {
        Catalog catalog = indexes.catalog(load.manifest().orElseThrow());
        Entry first = catalog.entryOf(Math.min(offset, load.end() - 1));
        if (offset >= load.end()) {
            return new Tiering.Loaded(
                    ByteBuffer.allocate(0),
                    indexes.summary(first).aborted().stream()
                            .filter(one -> one.firstOffset() < load.end())
                            .toList(),
                    Arrivals.NONE);
        }
        List<Entry> entries = new ArrayList<>(List.of(first));
        long[] bytes = {first.bytes()};
        catalog.visit(span -> span.nextOffset() > first.nextOffset() && span.firstOffset() < load.end(), entry -> {
            bytes[0] += entry.bytes();
            return bytes[0] <= BYTES_AT_ONCE && entries.size() < ENTRIES_AT_ONCE && entries.add(entry);
        });
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        List<Arrivals.Mark> arrivals = new ArrayList<>();
        for (Read read : reads.all(entries, entry -> read(entry, offset))) {
            read.batches().writeTo(all);
            arrivals.addAll(read.summary().arrivals());
        }
        ByteBuffer batches = between(ByteBuffer.wrap(all.toByteArray()), offset, load.end());
        // Compaction may have removed the last batches before an end. Their offsets must not be assigned again.
        return new Tiering.Loaded(
                batches.hasRemaining()
                        ? batches
                        : ByteBuffer.wrap(
                                EmptyBatch.of(offset, Math.min(first.nextOffset(), load.end()) - 1, load.lastEpoch())),
                List.of(),
                new Arrivals(arrivals));
    }

    private record Read(Summary summary, ByteArrayOutputStream batches) {}

    /** Reads an entry's first chunks from an offset on. An entry that is small enough to be read with others is read to its end. */
    private Read read(Entry entry, long offset) throws IOException {
        Summary summary = indexes.summary(entry);
        ByteArrayOutputStream batches = new ByteArrayOutputStream((int) Math.min(entry.bytes(), BYTES_AT_ONCE));
        for (int index = summary.chunkOf(offset);
                index < summary.chunks().size() && (batches.size() == 0 || entry.bytes() <= BYTES_AT_ONCE); ) {
            Chunks chunks = Chunks.of(entry, summary, index, BYTES_AT_ONCE, Long.MAX_VALUE);
            chunks.load(indexes, batches);
            index += chunks.ranges().size();
        }
        return new Read(summary, batches);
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
