package io.ottla.tier.read;

import io.ottla.actors.metadata.tier.TierPointer;
import java.io.IOException;
import java.util.Collections;
import java.util.Iterator;
import java.util.Optional;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;

/** The records of a backup's partition in their order, without markers. It holds a few MiB in memory. For one thread. */
public final class BackupRecords {
    private final Loader loader;
    private final TierPointer pointer;

    private Iterator<? extends RecordBatch> batches = Collections.emptyIterator();
    private Iterator<Record> records = Collections.emptyIterator();
    private long offset;

    /** Reads the records that this pointer commits. */
    public BackupRecords(Loader loader, TierPointer pointer) {
        this(loader, pointer, pointer.start());
    }

    /** Reads the records that this pointer commits, from the batch that has this offset on. */
    public BackupRecords(Loader loader, TierPointer pointer, long from) {
        this.loader = loader;
        this.pointer = pointer;
        this.offset = from;
    }

    /** The next record. Waits for the store. */
    public Optional<Record> next() throws IOException {
        while (!records.hasNext() && offset < pointer.end()) {
            if (!batches.hasNext()) {
                batches = MemoryRecords.readableRecords(
                                loader.load(pointer, offset).batches())
                        .batchIterator();
            }
            RecordBatch batch = batches.next();
            records = batch.isControlBatch() ? Collections.emptyIterator() : batch.iterator();
            offset = batch.nextOffset();
        }
        return records.hasNext() ? Optional.of(records.next()) : Optional.empty();
    }
}
