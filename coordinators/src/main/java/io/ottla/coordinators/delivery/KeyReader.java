package io.ottla.coordinators.delivery;

import io.ottla.coordinators.delivery.state.DeliveryRules;
import io.ottla.coordinators.delivery.state.KeyScan;
import io.ottla.coordinators.delivery.state.SharePartition;
import io.ottla.limits.conventions.Letter;
import io.ottla.limits.records.BatchRecords;
import io.ottla.storage.LogSlice;
import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import io.ottla.storage.SlicedBatch;
import io.ottla.storage.disk.StorageException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/** Reads the keys of an ordered share partition's records, ahead of their delivery. It waits for the disk. Used by its actor alone. */
final class KeyReader {
    private static final int SLICE_BYTES = 1 << 20;
    /** Keys that agree in so many bytes count as one. */
    private static final int MAX_KEY_BYTES = 4_096;

    private final TopicPartition name;
    private final SharePartition partition;
    private final LetterCopies copies;
    private final Consumer<ReadResult> awaitLoad;

    /** {@code awaitLoad} is told of each read, which may have to wait for tiered storage. */
    KeyReader(TopicPartition name, SharePartition partition, LetterCopies copies, Consumer<ReadResult> awaitLoad) {
        this.name = name;
        this.partition = partition;
        this.copies = copies;
        this.awaitLoad = awaitLoad;
    }

    /**
     * Reads one slice if the partition wants keys, and returns whether another call may bring more.
     *
     * @throws StorageException if the next keys cannot be read
     */
    boolean step(LogView log, DeliveryRules rules, long end) {
        KeyScan scan = partition.scanKeys(end).orElse(null);
        if (scan == null) {
            copies.forget();
            return false;
        }
        long from = scan.nextOffset();
        if (from < log.logStartOffset()) {
            return readLetters(scan, log.logStartOffset());
        }
        ReadResult result = log.read(from, SLICE_BYTES, end, true).orThrow();
        awaitLoad.accept(result);
        if (!(result instanceof ReadResult.Read(LogSlice slice))) {
            return !(result instanceof ReadResult.Loading);
        }
        try {
            if (slice.isEmpty()) {
                return false;
            }
            AbortedBatches.of(log, rules, from, slice, end)
                    .ifPresent(aborted -> slice.visitBatches(batch -> read(scan, slice, batch, aborted)));
            return true;
        } finally {
            slice.release();
        }
    }

    /** Below the log's start, only a redriven record has a key. */
    private boolean readLetters(KeyScan scan, long logStart) {
        for (long offset = scan.nextOffset(); offset < logStart && scan.wantsMore(); offset = scan.nextOffset()) {
            Optional<Letter> letter = copies.of(offset);
            if (letter.isEmpty() && partition.letterOf(offset).isPresent()) {
                return false;
            }
            scan.note(
                    offset,
                    letter.map(Letter::key)
                            .map(key -> Arrays.copyOf(key, Math.min(key.length, MAX_KEY_BYTES)))
                            .orElse(null));
        }
        return true;
    }

    private boolean read(KeyScan scan, LogSlice slice, SlicedBatch batch, AbortedBatches aborted) {
        if (!batch.control() && !aborted.has(batch) && scan.nextOffset() <= batch.lastOffset()) {
            ByteBuffer bytes = slice.copyOf(batch);
            if (slice.isOutdated() || !readKeys(scan, bytes, batch)) {
                return false;
            }
        }
        scan.passed(batch.lastOffset() + 1);
        return scan.wantsMore();
    }

    private boolean readKeys(KeyScan scan, ByteBuffer bytes, SlicedBatch header) {
        try {
            RecordBatch batch =
                    Objects.requireNonNull(MemoryRecords.readableRecords(bytes).firstBatch());
            batch.ensureValid();
            try (BatchRecords records = new BatchRecords(name, batch, BufferSupplier.NO_CACHING)) {
                while (records.next()) {
                    if (!scan.knows(records.offset()) && !scan.note(records.offset(), records.key(MAX_KEY_BYTES))) {
                        return false;
                    }
                }
            }
            return true;
        } catch (KafkaException unreadable) {
            throw new StorageException("the keys of the batch at offset " + header.baseOffset() + " are unknown: "
                    + unreadable.getMessage());
        }
    }
}
