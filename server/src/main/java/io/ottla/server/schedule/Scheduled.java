package io.ottla.server.schedule;

import io.ottla.limits.conventions.ScheduledTopic;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.record.internal.AbstractRecords;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * A record that waits for its time, or the cancellation of one. It is stored under a key of its own, with its headers and this value:
 *
 * <pre>
 * version=1 (1) | due ms (8) | partition (4) | writer | topic | id | key | value      each with its length (4); -1 for none
 * </pre>
 *
 * @param dueMs {@link #NONE} for a cancellation
 * @param partition {@link #NONE} if the key chooses it
 */
@SuppressWarnings("ArrayRecordComponent") // Nothing compares these records.
record Scheduled(
        String writer,
        String topic,
        @Nullable String id,
        long dueMs,
        int partition,
        byte @Nullable [] key,
        byte @Nullable [] value,
        List<Header> headers) {
    static final int NONE = -1;

    private static final byte VERSION = 1;
    private static final int MAX_ID_CHARS = 255;
    private static final Set<String> HEADERS = Set.of(
            ScheduledTopic.TOPIC,
            ScheduledTopic.PARTITION,
            ScheduledTopic.AT,
            ScheduledTopic.DELAY_MS,
            ScheduledTopic.ID,
            ScheduledTopic.CANCEL);

    /** Reads a producer's record. Throws an {@link IllegalArgumentException} that says what is wrong with its headers. */
    static Scheduled of(String writer, byte @Nullable [] key, byte @Nullable [] value, Headers all, long nowMs) {
        Map<String, String> told = new HashMap<>();
        List<Header> others = new ArrayList<>();
        for (Header header : all) {
            if (!header.key().startsWith(ScheduledTopic.PREFIX)) {
                others.add(header);
            } else if (!HEADERS.contains(header.key())) {
                throw new IllegalArgumentException("The header " + ScheduledTopic.shown(header.key())
                        + " is not one of " + String.join(", ", new TreeSet<>(HEADERS)));
            } else if (told.put(header.key(), text(header)) != null) {
                throw new IllegalArgumentException("The header " + header.key() + " occurs twice");
            }
        }
        String topic = told.getOrDefault(ScheduledTopic.TOPIC, "");
        String id = told.get(ScheduledTopic.ID);
        String partition = told.get(ScheduledTopic.PARTITION);
        require(Topic.isValid(topic), "The header " + ScheduledTopic.TOPIC + " must name the record's topic");
        require(
                id == null || (!id.isEmpty() && id.length() <= MAX_ID_CHARS),
                "An id has 1 to " + MAX_ID_CHARS + " characters");
        require(
                partition == null || partition.matches("\\d{1,9}"),
                "The header " + ScheduledTopic.PARTITION + " must be a number");
        if (told.containsKey(ScheduledTopic.CANCEL)) {
            require(
                    "true".equalsIgnoreCase(told.get(ScheduledTopic.CANCEL)) && id != null && told.size() == 3,
                    "A cancellation has only the headers " + ScheduledTopic.CANCEL + "=true, " + ScheduledTopic.TOPIC
                            + " and " + ScheduledTopic.ID);
            return new Scheduled(writer, topic, id, NONE, NONE, null, null, List.of());
        }
        long dueMs = ScheduledTopic.dueMs(told.get(ScheduledTopic.AT), told.get(ScheduledTopic.DELAY_MS), nowMs);
        return new Scheduled(
                writer, topic, id, dueMs, partition == null ? NONE : Integer.parseInt(partition), key, value, others);
    }

    /** Two ids that differ only in bytes that are no text would replace each other. */
    private static String text(Header header) {
        byte[] bytes = Objects.requireNonNullElse(header.value(), new byte[0]);
        String text = Utils.utf8(bytes);
        require(Arrays.equals(bytes, Utils.utf8(text)), "The header " + header.key() + " must be text in UTF-8");
        return text;
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** Reads a stored record; empty if no node has written it. */
    static Optional<Scheduled> decode(ConsumerRecord<byte[], byte[]> stored) {
        if (stored.value() == null || stored.value().length == 0 || stored.value()[0] != VERSION) {
            return Optional.empty();
        }
        ByteBuffer bytes = ByteBuffer.wrap(stored.value()).position(1);
        try {
            long dueMs = bytes.getLong();
            int partition = bytes.getInt();
            byte[] writer = field(bytes);
            byte[] topic = field(bytes);
            byte[] id = field(bytes);
            return writer == null || topic == null
                    ? Optional.empty()
                    : Optional.of(new Scheduled(
                            Utils.utf8(writer),
                            Utils.utf8(topic),
                            id == null ? null : Utils.utf8(id),
                            dueMs,
                            partition,
                            field(bytes),
                            field(bytes),
                            List.of(stored.headers().toArray())));
        } catch (BufferUnderflowException | IllegalArgumentException | IndexOutOfBoundsException foreign) {
            return Optional.empty();
        }
    }

    private static byte @Nullable [] field(ByteBuffer bytes) {
        ByteBuffer field = Utils.sizeDelimited(bytes, bytes.position());
        bytes.position(bytes.position() + Integer.BYTES + (field == null ? 0 : field.remaining()));
        return field == null ? null : Utils.toArray(field);
    }

    /** The value of the stored record. */
    byte[] encode() {
        List<byte @Nullable []> fields =
                Arrays.asList(Utils.utf8(writer), Utils.utf8(topic), id == null ? null : Utils.utf8(id), key, value);
        int size = Byte.BYTES + Long.BYTES + Integer.BYTES;
        for (byte[] field : fields) {
            size += Integer.BYTES + (field == null ? 0 : field.length);
        }
        ByteBuffer bytes = ByteBuffer.allocate(size).put(VERSION).putLong(dueMs).putInt(partition);
        for (byte[] field : fields) {
            bytes.putInt(field == null ? NONE : field.length).put(field == null ? new byte[0] : field);
        }
        return bytes.array();
    }

    boolean cancels() {
        return dueMs == NONE;
    }

    Header[] headerArray() {
        return headers.toArray(Header[]::new);
    }

    /** The most that a batch of only this record takes in its topic. */
    int batchBytes() {
        return AbstractRecords.estimateSizeInBytesUpperBound(
                RecordBatch.CURRENT_MAGIC_VALUE, CompressionType.NONE, key, value, headerArray());
    }

    /** The record for its topic. Its timestamp is the time at which it is sent. */
    @SuppressWarnings("NullAway") // Kafka's record takes null keys and values.
    ProducerRecord<byte[], byte[]> toTarget(@Nullable Integer chosenPartition) {
        return new ProducerRecord<>(topic, chosenPartition, key, value, headers);
    }
}
