package io.ottla.tier.format;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.ottla.storage.Arrivals;
import io.ottla.storage.epoch.EpochStart;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.segment.BatchRange;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The index of an entry.
 *
 * @param chunks in the order of their offsets
 * @param aborted every aborted transaction that touches the entry, also one whose marker comes later
 * @param producers a producer snapshot at the entry's end; empty in a backup
 * @param salt present if each chunk is encrypted, with its first offset as the number. Sizes and checksums are then of the encrypted bytes
 * @param keyId present if it is of a tiered topic, and encrypted
 * @param epochs present then too, so that a repair needs no key
 * @param arrivals the marks of the late records; versions before 0.5.0 skip them
 */
@SuppressWarnings("ArrayRecordComponent") // a stored record carries bytes; nobody compares them
public record Summary(
        List<Chunk> chunks,
        List<AbortedTransaction> aborted,
        byte[] producers,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> salt,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Arrivals.Mark> arrivals,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> keyId,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<EpochStart> epochs) {
    public Summary {
        chunks = List.copyOf(chunks);
        aborted = List.copyOf(aborted);
        Objects.requireNonNull(producers);
        epochs = List.copyOf(Objects.requireNonNullElse(epochs, List.of()));
        arrivals = List.copyOf(Objects.requireNonNullElse(arrivals, List.of()));
    }

    /** The summary of an unencrypted entry without late records. */
    public Summary(List<Chunk> chunks, List<AbortedTransaction> aborted, byte[] producers) {
        this(chunks, aborted, producers, Optional.empty(), List.of(), Optional.empty(), List.of());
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
