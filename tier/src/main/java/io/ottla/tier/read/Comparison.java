package io.ottla.tier.read;

import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import io.ottla.storage.batch.BatchIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalLong;

/** Compares a local log with a manifest's records. Two logs that have differed once stay different, so it bisects. Waits for disk and store. */
public record Comparison(Catalog catalog, LogView log) {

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
        Optional<BatchIdentity> own = BatchIdentity.from(offset, local(offset));
        Optional<BatchIdentity> stored = catalog.batchFrom(offset);
        return own.isEmpty() || stored.isEmpty() || own.equals(stored);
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
}
