package io.ottla.mirror.flow;

import io.ottla.clients.Outages;
import io.ottla.mirror.flow.offsets.OffsetHistory;
import io.ottla.mirror.flow.offsets.OffsetSync;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.ObjLongConsumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.InvalidRecordException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.InvalidTimestampException;
import org.apache.kafka.common.errors.RecordBatchTooLargeException;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.jspecify.annotations.Nullable;

/** Converts and sends the records of one transaction, and collects the answers. */
final class RecordSender {
    private static final int SYNCS_PER_TRANSACTION = 64;

    /** A batch that holds one large record has about 20 spare bytes. */
    private static final int TINY_BYTES = 64;

    /** The producer's thread fills the histories. They are complete after {@link #send}. */
    final Map<TopicPartition, OffsetHistory> runs = new HashMap<>();
    /** The records that {@code errors.tolerance} has let a transform or converter fail on. */
    final List<Refusal> skipped = new ArrayList<>();

    private final Flow flow;
    private final Conversion conversion;
    private final Producer<byte[], byte[]> producer;
    private final long batchBytes;
    private final ObjLongConsumer<TopicPartition> landed;
    private final AtomicReference<RuntimeException> failure = new AtomicReference<>();
    private final AtomicReference<Exception> bystander = new AtomicReference<>();

    /** The record at this offset, or a later one in the same producer batch, cannot be copied. */
    static final class Refusal extends RuntimeException {
        final TopicPartition partition;
        final long offset;
        final Throwable reason;

        Refusal(TopicPartition partition, long offset, Throwable reason) {
            super(null, null, false, false);
            this.partition = partition;
            this.offset = offset;
            this.reason = reason;
        }

        /** A missing right or class, or an outage, is no reason to skip a record. */
        boolean liesInTheRecord() {
            return !(reason instanceof TopicAuthorizationException
                    || reason instanceof LinkageError
                    || Outages.isOutage(reason));
        }
    }

    /** The producer's thread tells {@code landed} the target offset of each partition's first record. */
    RecordSender(
            Flow flow,
            Conversion conversion,
            Producer<byte[], byte[]> producer,
            long batchBytes,
            ObjLongConsumer<TopicPartition> landed) {
        this.landed = landed;
        this.flow = flow;
        this.conversion = conversion;
        this.producer = producer;
        this.batchBytes = batchBytes;
    }

    /** Returns when the target has all records. Throws a {@link Refusal} if a record is the cause of a failure. */
    void send(Map<TopicPartition, List<ConsumerRecord<byte[], byte[]>>> transaction) {
        try {
            transaction.forEach(this::send);
            producer.flush();
        } catch (KafkaException e) {
            failure.compareAndSet(null, e);
        }
        throwFailure();
        if (bystander.get() != null) {
            throw new KafkaException("cannot write to " + flow.settings().target, bystander.get());
        }
    }

    private void send(TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records) {
        String remote = flow.rules().remote(partition.topic());
        OffsetHistory history = new OffsetHistory(SYNCS_PER_TRANSACTION);
        runs.put(partition, history);
        AtomicBoolean hasLanded = new AtomicBoolean();
        long previousBytes = 0;
        for (ConsumerRecord<byte[], byte[]> record : records) {
            ProducerRecord<byte[], byte[]> copy = convert(partition, remote, record);
            if (copy == null) {
                continue;
            }
            long bytes = SourceReader.size(copy.key(), copy.value(), copy.headers());
            if (previousBytes > batchBytes && bytes < TINY_BYTES) {
                // Both would share a batch. If it is too large, Kafka's producer splits it into the same batch for
                // ever.
                producer.flush();
            }
            previousBytes = bytes;
            throwFailure();
            long upstream = record.offset();
            var _ = producer.send(copy, (written, error) -> {
                if (error != null) {
                    failed(partition, upstream, error);
                } else if (written.hasOffset()
                        && written.partition() == partition.partition()
                        && written.topic().equals(remote)) {
                    history.add(new OffsetSync(upstream, written.offset(), 1));
                    if (!hasLanded.get()) {
                        hasLanded.set(true);
                        landed.accept(partition, written.offset());
                    }
                }
            });
        }
    }

    private @Nullable ProducerRecord<byte[], byte[]> convert(
            TopicPartition partition, String remote, ConsumerRecord<byte[], byte[]> record) {
        try {
            return conversion.apply(remote, record);
        } catch (RuntimeException | LinkageError e) {
            Refusal refusal = new Refusal(partition, record.offset(), e);
            if (!refusal.liesInTheRecord() || !flow.settings().toleratesErrors()) {
                throw refusal;
            }
            skipped.add(refusal);
            return null;
        }
    }

    /** Only the first error counts: it also fails the batches of other partitions. */
    private void failed(TopicPartition partition, long offset, Exception error) {
        if (error instanceof RecordTooLargeException
                || error instanceof RecordBatchTooLargeException
                || error instanceof InvalidRecordException
                || error instanceof InvalidTimestampException
                || error instanceof TopicAuthorizationException) {
            failure.compareAndSet(null, new Refusal(partition, offset, error));
        } else if (error.getClass() == KafkaException.class) {
            bystander.compareAndSet(
                    null, error); // The good records of a refused batch get this before the bad one gets its error.
        } else {
            failure.compareAndSet(null, new KafkaException("cannot write to " + flow.settings().target, error));
        }
    }

    private void throwFailure() {
        RuntimeException first = failure.get();
        if (first != null) {
            throw first;
        }
    }
}
