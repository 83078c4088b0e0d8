package io.ottla.tier.format;

import io.ottla.storage.BatchRange;
import io.ottla.storage.producer.AbortedTransaction;
import java.util.List;
import java.util.Objects;

/**
 * The index of an entry.
 *
 * @param chunks in the order of their offsets
 * @param aborted every aborted transaction that touches the entry, also one whose marker comes later
 * @param producers a producer snapshot at the entry's end
 */
@SuppressWarnings("ArrayRecordComponent") // a stored record carries bytes; nobody compares them
public record Summary(List<Chunk> chunks, List<AbortedTransaction> aborted, byte[] producers) {
    public Summary {
        chunks = List.copyOf(chunks);
        aborted = List.copyOf(aborted);
        Objects.requireNonNull(producers);
    }

    /** The unit that is loaded and verified. Its position counts from the start of its piece. */
    public record Chunk(int piece, BatchRange batches) {}

    /** The index of the first chunk with an offset at or above this one; the number of chunks if there is none. */
    public int chunkOf(long offset) {
        int index = 0;
        while (index < chunks.size() && chunks.get(index).batches().nextOffset() <= offset) {
            index++;
        }
        return index;
    }
}
