package io.ottla.limits.conventions;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * A queue's dead letter, as its headers describe it (KIP-1191).
 *
 * @param job the offset of the job that has failed
 */
public record Letter(String group, TopicPartition partition, long job, ConsumerRecord<byte[], byte[]> record) {
    /** What the names of a letter's own headers begin with. */
    public static final String HEADER = "__dlq.errors.";

    /** Empty if the record is no queue's dead letter. */
    public static Optional<Letter> of(ConsumerRecord<byte[], byte[]> record) {
        String group = text(record, "group");
        String topic = text(record, "topic");
        try {
            var partition = new TopicPartition(topic, Integer.parseInt(text(record, "partition")));
            return Optional.of(new Letter(group, partition, Long.parseLong(text(record, "offset")), record))
                    .filter(letter -> letter.job >= 0 && letter.job < Long.MAX_VALUE);
        } catch (NumberFormatException foreign) {
            return Optional.empty();
        }
    }

    /** The key that a letter without one gets in a compacted topic. */
    public static byte[] keyInPlaceOfNone(String group, TopicPartition partition, long job) {
        return (group + ":" + partition + "-" + job).getBytes(StandardCharsets.UTF_8);
    }

    /** One of its own headers, such as {@code reason}; empty if it has none of that name. */
    public String header(String name) {
        return text(record, name);
    }

    private static String text(ConsumerRecord<byte[], byte[]> record, String name) {
        Header header = record.headers().lastHeader(HEADER + name);
        return header == null || header.value() == null ? "" : new String(header.value(), StandardCharsets.UTF_8);
    }

    /** The job's key. */
    public byte @Nullable [] key() {
        return Arrays.equals(record.key(), keyInPlaceOfNone(group, partition, job)) ? null : record.key();
    }

    /** The job's headers. */
    public List<Header> jobHeaders() {
        return Arrays.stream(record.headers().toArray())
                .filter(header -> !header.key().startsWith(HEADER))
                .toList();
    }

    /** Whether it has anything of the job. */
    public boolean hasCopy() {
        return key() != null
                || record.serializedValueSize() > 0
                || !jobHeaders().isEmpty();
    }
}
