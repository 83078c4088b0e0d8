package io.ottla.coordinators.delivery;

import io.ottla.coordinators.delivery.state.DeliveryRules;
import io.ottla.coordinators.delivery.state.LetterForm;
import io.ottla.coordinators.delivery.state.LetterRules;
import io.ottla.coordinators.delivery.state.Run;
import io.ottla.coordinators.delivery.state.Standing;
import io.ottla.limits.conventions.Letter;
import io.ottla.limits.records.BatchRecords;
import io.ottla.limits.records.OversizedRecord;
import io.ottla.storage.LogView;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.AbstractRecords;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The dead letters of some failed records (KIP-1191).
 *
 * @param covered the offsets that they stand for
 */
record DeadLetterBatch(MemoryRecords records, List<Run> covered) {
    private static final int MAX_LETTERS = 1_000;
    private static final int MAX_BYTES = 256 * 1024;

    /** Where the records have failed. */
    record Origin(
            String group, TopicPartition partition, Uuid topicId, DeliveryRules rules, LetterRules.Target target) {}

    /**
     * The letters of the first failed records; it waits for the disk. A record that the log has lost gets a letter without its content.
     *
     * @param redriven the earlier letter of the first record, if it was redriven and the log has lost it
     * @param maxBatchBytes the dead-letter topic's limit; the first letter is written whatever its size
     * @return empty if the log has changed meanwhile
     */
    static Optional<DeadLetterBatch> of(
            Origin origin,
            List<Run> failed,
            LogView log,
            Optional<Letter> redriven,
            LetterForm form,
            int maxBatchBytes,
            long wallMs) {
        long first = failed.get(0).first();
        long last = Long.MAX_VALUE;
        RecordBatch source = null;
        if (redriven.isPresent()) {
            source = LetterCopies.jobs(List.of(redriven.get())).firstBatch();
            last = first;
        } else if (origin.target().copiesRecords() && first < log.logStartOffset()) {
            last = failed.stream()
                            .filter(run -> run.standing().letter() != 0)
                            .mapToLong(Run::first)
                            .reduce(log.logStartOffset(), Math::min)
                    - 1;
        } else if (origin.target().copiesRecords() && first < log.logEndOffset()) {
            Optional<MemoryRecords> read =
                    LetterLog.copy(log.read(first, 1, log.logEndOffset(), true).orThrow());
            if (read.isEmpty()) {
                return Optional.empty();
            }
            source = read.get().firstBatch();
            last = source == null ? last : source.lastOffset();
        }
        // The letters are compressed as their records were, so that what fitted into the source also fits here.
        Compression compression = source == null
                ? Compression.NONE
                : Compression.of(source.compressionType()).build();
        try (MemoryRecordsBuilder letters =
                        MemoryRecords.builder(ByteBuffer.allocate(1024), compression, TimestampType.CREATE_TIME, 0L);
                BatchRecords records = source == null || source.isControlBatch()
                        ? null
                        : new BatchRecords(origin.partition(), source, BufferSupplier.NO_CACHING)) {
            Writer writer = new Writer(origin, letters, records, form, maxBatchBytes, wallMs);
            for (Run run : failed) {
                if (run.first() > last || !writer.add(run.within(first, last))) {
                    break;
                }
            }
            return Optional.of(new DeadLetterBatch(letters.build(), writer.covered));
        }
    }

    private static final class Writer {
        final List<Run> covered = new ArrayList<>();
        private final Origin origin;
        private final MemoryRecordsBuilder letters;
        private final @Nullable BatchRecords records;
        private final LetterForm form;
        private final long wallMs;
        private long room;
        private boolean bare;

        Writer(
                Origin origin,
                MemoryRecordsBuilder letters,
                @Nullable BatchRecords records,
                LetterForm form,
                int maxBatchBytes,
                long wallMs) {
            this.origin = origin;
            this.letters = letters;
            this.records = records;
            this.form = form;
            this.room = form.size() == LetterForm.Size.MANY ? Math.min(MAX_BYTES, maxBatchBytes / 2) : 0;
            this.bare = form.size() == LetterForm.Size.BARE;
            this.wallMs = wallMs;
        }

        /** Returns whether all letters of the run have fitted. */
        boolean add(Run run) {
            long offset = run.first();
            while (offset <= run.last() && letters.numRecords() < MAX_LETTERS) {
                SimpleRecord letter = letter(offset, run.standing(), recordAt(offset));
                room -= AbstractRecords.estimateSizeInBytes(
                        RecordBatch.CURRENT_MAGIC_VALUE, CompressionType.NONE, List.of(letter));
                if (room < 0 && letters.numRecords() > 0) {
                    break;
                }
                letters.append(letter);
                offset++;
            }
            if (offset > run.first()) {
                covered.add(run.within(run.first(), offset - 1));
            }
            return offset > run.last();
        }

        /** Offsets must rise from call to call. */
        private @Nullable ConsumerRecord<byte[], byte[]> recordAt(long offset) {
            if (records == null || bare) {
                return null;
            }
            try {
                boolean more = true;
                while (more && records.offset() < offset) {
                    more = records.next();
                }
                return records.offset() == offset ? records.read(Optional.empty()) : null;
            } catch (InvalidRecordException malformed) {
                bare = true;
                return null;
            }
        }

        private SimpleRecord letter(long offset, Standing standing, @Nullable ConsumerRecord<byte[], byte[]> record) {
            boolean rejected = standing.rejected()
                    || standing.deliveryCount() < origin.rules().deliveryLimit();
            List<Header> headers = new ArrayList<>(
                    record == null ? List.of() : List.of(record.headers().toArray()));
            // A producer must not choose the topic to which its letter is sent back.
            headers.removeIf(header -> header.key().startsWith(Letter.HEADER));
            headers.add(header("topic", origin.partition().topic()));
            headers.add(header("partition", origin.partition().partition()));
            headers.add(header("offset", offset));
            headers.add(header("group", origin.group()));
            headers.add(header("delivery.count", standing.deliveryCount()));
            String cause = rejected ? "A worker rejected the record." : "The record reached the delivery count limit.";
            headers.add(header(
                    "message",
                    bare || record instanceof OversizedRecord
                            ? cause + " The record is too large to be copied."
                            : cause));
            headers.add(header("topic.id", origin.topicId()));
            if (origin.target().hasReasons() && !standing.reason().isEmpty()) {
                headers.add(header("reason", standing.reason()));
            }
            ByteBuffer key = record == null ? null : Utils.wrapNullable(record.key());
            ByteBuffer value = record == null ? null : Utils.wrapNullable(record.value());
            return new SimpleRecord(
                    wallMs,
                    key == null && form.keyed()
                            ? ByteBuffer.wrap(Letter.keyInPlaceOfNone(origin.group(), origin.partition(), offset))
                            : key,
                    // Compaction would take a letter without a value for a tombstone.
                    value == null && form.keyed() ? ByteBuffer.allocate(0) : value,
                    headers.toArray(Header[]::new));
        }

        private static Header header(String name, Object value) {
            return new RecordHeader(Letter.HEADER + name, value.toString().getBytes(StandardCharsets.UTF_8));
        }
    }
}
