package io.ottla.coordinators.share;

import io.ottla.limits.conventions.Letter;
import io.ottla.limits.records.BatchRecords;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;

/**
 * Some batches of a partition with dead letters.
 *
 * @param end its high watermark
 * @param batches from the wanted offset on, or from the log's start
 */
public record LetterChunk(long logStart, long end, MemoryRecords batches) {
    /** Of a partition that does not exist. */
    public static final LetterChunk NONE = new LetterChunk(0, 0, MemoryRecords.EMPTY);

    /**
     * Visits the letters from this offset on, as long as the visitor returns true. Returns the offset at which to go on.
     *
     * @throws org.apache.kafka.common.KafkaException if a batch is damaged
     */
    public long visit(long from, Predicate<Letter> visitor) {
        long next = batches.sizeInBytes() == 0 ? end : from;
        for (RecordBatch batch : batches.batches()) {
            batch.ensureValid();
            try (BatchRecords records =
                    new BatchRecords(new TopicPartition("its topic", 0), batch, BufferSupplier.NO_CACHING)) {
                while (!batch.isControlBatch() && records.next()) {
                    if (records.offset() >= from
                            && !Letter.of(records.read(Optional.empty()))
                                    .map(visitor::test)
                                    .orElse(true)) {
                        return records.offset() + 1;
                    }
                }
            }
            next = batch.nextOffset();
        }
        return Math.max(from, next);
    }
}
