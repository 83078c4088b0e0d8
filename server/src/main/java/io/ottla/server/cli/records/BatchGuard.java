package io.ottla.server.cli.records;

import io.ottla.server.cli.command.CommandFailure;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Sends records so that no batch of several records exceeds the topic's {@code max.message.bytes}. Kafka's producer can
 * retry such a batch until it times out, whereas a single oversized record fails at once.
 */
final class BatchGuard {
    /** The producer's {@code batch.size}. */
    static final int BATCH_BYTES = 64 * 1024;

    private static final int BATCH_HEADER_BYTES = 61;
    private static final int RECORD_OVERHEAD_MIN_BYTES = 7;
    private static final int RECORD_OVERHEAD_MAX_BYTES = 36;
    private static final int HEADER_OVERHEAD_MAX_BYTES = 10;
    private static final int DEFAULT_LIMIT_BYTES = 1_048_588;

    /** One short line is sent without the admin connection that looks up the limit. */
    private static final int UNCHECKED_BYTES = 64;

    private final Producer<byte @Nullable [], byte @Nullable []> producer;
    private final ProduceProgress progress;
    private final boolean compressed;
    private final Supplier<OptionalInt> lookUpLimit;
    private OptionalInt limit = OptionalInt.empty();
    private boolean lookedUp;
    private long unflushedBytes;

    BatchGuard(
            Producer<byte @Nullable [], byte @Nullable []> producer,
            ProduceProgress progress,
            boolean compressed,
            Supplier<OptionalInt> lookUpLimit) {
        this.producer = producer;
        this.progress = progress;
        this.compressed = compressed;
        this.lookUpLimit = lookUpLimit;
    }

    /** Sends a record; throws a {@link CommandFailure} if it is too large for the topic. */
    void send(ProducerRecord<byte @Nullable [], byte @Nullable []> message, long line) {
        int bytes = length(message.key()) + length(message.value());
        int estimate = bytes + RECORD_OVERHEAD_MAX_BYTES;
        for (Header header : message.headers()) {
            estimate += 3 * header.key().length() + length(header.value()) + HEADER_OVERHEAD_MAX_BYTES;
        }
        if (!lookedUp && unflushedBytes + estimate > UNCHECKED_BYTES) {
            limit = lookUpLimit.get();
            lookedUp = true;
        }
        int room = limit.orElse(DEFAULT_LIMIT_BYTES) - BATCH_HEADER_BYTES;
        if (limit.isPresent() && !compressed && bytes + RECORD_OVERHEAD_MIN_BYTES > room) {
            throw tooLarge(bytes);
        }
        boolean alone = estimate > room / 2;
        if (alone || (room < 2 * BATCH_BYTES && unflushedBytes + estimate > room)) {
            flush();
            if (progress.failure().isPresent()) {
                return; // The caller reports the failure of the earlier record.
            }
        }
        var _ = producer.send(message, (metadata, failure) -> progress.answered(line, bytes, failure));
        unflushedBytes += estimate;
        if (alone) {
            flush();
            if (progress.failure().orElse(null) instanceof RecordTooLargeException) {
                throw tooLarge(bytes);
            }
        }
    }

    /** Waits until every record is acknowledged or has failed. */
    void flush() {
        producer.flush();
        unflushedBytes = 0;
    }

    private CommandFailure tooLarge(int bytes) {
        String allowed = limit.isPresent() ? " of " + limit.getAsInt() + " bytes" : "";
        return new CommandFailure("too long; its " + bytes + " bytes plus record overhead exceed the topic's"
                + " max.message.bytes" + allowed + "; shorten the line or raise that setting");
    }

    private static int length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }
}
