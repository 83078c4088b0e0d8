package io.ottla.server.schedule;

import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.limits.logging.RateLimitedLog;
import io.ottla.limits.records.BatchRecords;
import io.ottla.parts.worker.Threads;
import io.ottla.server.schedule.state.Entry;
import io.ottla.server.schedule.state.Lane;
import io.ottla.server.schedule.state.Timetable;
import io.ottla.storage.LogSlice;
import io.ottla.storage.LogView;
import io.ottla.storage.ReadResult;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.NotLeaderOrFollowerException;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * The topic of scheduled records, as its leader reads it from its own disk in one leader epoch. A consumer would stop at a writer's open
 * transaction, and would fetch a batch for each due record. The methods block, and throw a {@link KafkaException} when the epoch is over.
 */
final class ScheduleLog {
    static final TopicPartition PARTITION = new TopicPartition(ScheduledTopic.NAME, 0);

    private static final int READ_BYTES = 1 << 20;

    /** A tombstone's header with the offset of its record. */
    private static final String OF_OFFSET = "offset";

    final long electedAtOffset;

    private final PartitionHandle replica;
    private final int epoch;
    private final RateLimitedLog foreign = RateLimitedLog.onceAMinute(LoggerFactory.getLogger(ScheduleLog.class)::warn);
    private final MessageDigest digest = sha256();

    /** So that nobody can choose ids with equal hashes. */
    private final byte[] salt = Utils.utf8(UUID.randomUUID().toString());

    private long position;

    ScheduleLog(PartitionHandle replica, PartitionView leading) {
        this.replica = replica;
        this.epoch = leading.leaderEpoch();
        this.electedAtOffset = leading.electedAtOffset();
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException missing) {
            throw new IllegalStateException(missing);
        }
    }

    /** The record that lets compaction remove a stored one. */
    @SuppressWarnings("NullAway") // Kafka's record takes a null value.
    static ProducerRecord<byte[], byte[]> tombstone(ConsumerRecord<byte[], byte[]> stored) {
        Header offset = new RecordHeader(
                OF_OFFSET,
                ByteBuffer.allocate(Long.BYTES).putLong(stored.offset()).array());
        return new ProducerRecord<>(ScheduledTopic.NAME, 0, stored.key(), null, List.of(offset));
    }

    /** Whether the node still leads in this epoch. Thread-safe. */
    boolean leads() {
        PartitionView view = replica.leadingView();
        return view != null && view.leaderEpoch() == epoch;
    }

    /** The log now. Thread-safe. */
    LogView view() {
        PartitionView view = replica.leadingView();
        if (view == null || view.leaderEpoch() != epoch) {
            throw new NotLeaderOrFollowerException("this node no longer leads " + PARTITION);
        }
        return view.log();
    }

    /** The offset before which {@link #readInto} has read all. */
    long position() {
        return position;
    }

    Entry.Id hash(@Nullable String id) {
        if (id == null) {
            return Entry.Id.NONE;
        }
        digest.update(salt);
        ByteBuffer hash = ByteBuffer.wrap(digest.digest(Utils.utf8(id)));
        return new Entry.Id(hash.getLong(), hash.getInt());
    }

    /** Reads the next batches below the high watermark. */
    void readInto(Timetable timetable) {
        for (RecordBatch batch : read(position, READ_BYTES).batches()) {
            batch.ensureValid();
            long producer = batch.isTransactional() ? batch.producerId() : Timetable.NO_TRANSACTION;
            try (BatchRecords records = new BatchRecords(PARTITION, batch, BufferSupplier.NO_CACHING)) {
                while (records.next()) {
                    ConsumerRecord<byte[], byte[]> record = records.read(Optional.empty());
                    if (batch.isControlBatch()) {
                        timetable.readMarker(
                                producer,
                                ControlRecordType.parse(ByteBuffer.wrap(record.key())) == ControlRecordType.COMMIT);
                    } else if (record.offset() >= position) {
                        readInto(timetable, producer, record);
                    }
                }
            }
            position = batch.nextOffset();
        }
    }

    private void readInto(Timetable timetable, long producer, ConsumerRecord<byte[], byte[]> record) {
        Header offset = record.headers().lastHeader(OF_OFFSET);
        if (record.value() == null && offset != null && offset.value() != null && offset.value().length == Long.BYTES) {
            timetable.readTombstone(producer, ByteBuffer.wrap(offset.value()).getLong());
            return;
        }
        Scheduled.decode(record)
                .ifPresentOrElse(
                        one -> timetable.readRecord(
                                producer,
                                record.offset(),
                                new Lane.Name(one.writer(), one.topic()),
                                one.dueMs(),
                                hash(one.id())),
                        () -> foreign.warn(
                                System.nanoTime(),
                                "the record at offset " + record.offset() + " of " + PARTITION
                                        + " is not delivered, because no node has taken it as a scheduled one"));
    }

    /** At least one batch that ends after this offset, if there is one below the high watermark. */
    private MemoryRecords read(long offset, int maxBytes) {
        while (true) {
            LogView log = view();
            ReadResult result = log.read(Math.max(offset, log.logStartOffset()), maxBytes, log.highWatermark(), true);
            if (result instanceof ReadResult.Read(LogSlice slice)) {
                try {
                    ByteBuffer bytes = ByteBuffer.allocate(slice.length());
                    slice.copyTo(bytes);
                    // The bytes count only if the log was not cut while they were read.
                    var _ = view();
                    return MemoryRecords.readableRecords(bytes.flip());
                } finally {
                    slice.release();
                }
            } else if (!(result instanceof ReadResult.SegmentGone)) {
                throw new KafkaException("cannot read " + PARTITION + " at offset " + offset + ": " + result);
            }
            Threads.pause(1);
        }
    }

    /** Reads single records, and is quick for ascending offsets. It uses none of the log's fields that change. For one thread. */
    final class Cursor implements AutoCloseable {
        private @Nullable BatchRecords records;
        private long lastOffset;

        /** Empty if compaction or an operator has removed the record. */
        Optional<ConsumerRecord<byte[], byte[]>> at(long offset) {
            if (records == null || offset <= records.offset() || offset > lastOffset) {
                close();
                RecordBatch batch = read(offset, 1).firstBatch();
                if (batch == null) {
                    return Optional.empty();
                }
                batch.ensureValid();
                records = new BatchRecords(PARTITION, batch, BufferSupplier.NO_CACHING);
                lastOffset = batch.lastOffset();
            }
            while (records.next() && records.offset() <= offset) {
                if (records.offset() == offset) {
                    return Optional.of(records.read(Optional.empty()));
                }
            }
            return Optional.empty();
        }

        @Override
        public void close() {
            if (records != null) {
                records.close();
                records = null;
            }
        }
    }
}
