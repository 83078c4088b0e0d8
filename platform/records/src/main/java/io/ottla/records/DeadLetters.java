package io.ottla.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.records.codec.Bytes;
import io.ottla.schemas.UnfitData;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** The headers that Spring, Connect, Streams, Quarkus and share groups add to a record that failed. */
public final class DeadLetters {
    private static final Pattern OF_SPRING = Pattern.compile(
            "(kafka_dlt-|kafka_original-|kafka_(key-)?exception-|retry_topic-).*|kafka_deliveryAttempt|springDeserializerException(Key|Value)");

    private static final List<Writer> WRITERS = List.of(
            new Writer("kafka_dlt-original-", true, OF_SPRING),
            new Writer("kafka_original-", true, OF_SPRING),
            new Writer(
                    "x-original-",
                    true,
                    Pattern.compile(
                            "x-original-(topic|partition|offset|timestamp|timestamp-type)|x-exception-(fqcn|message|stacktrace)|kafka_deliveryAttempt")),
            Writer.owning("__connect.errors."),
            Writer.owning("__streams.errors."),
            Writer.owning("__dlq.errors."),
            new Writer(
                    "dead-letter-",
                    false,
                    Pattern.compile("dead-letter-(topic|partition|offset|reason|cause|(exception|cause)-class-name)")));

    private static final Pattern RETRY_SUFFIX = Pattern.compile("(?i)[-._](retry|dlt|dlq)");
    private static final Pattern NUMBER = Pattern.compile(
            "(kafka_dlt-|kafka_|x-)original-(partition|offset|timestamp)|retry_topic-(attempts|backoff-timestamp|original-timestamp)|kafka_deliveryAttempt");

    /**
     * A framework that writes dead letters.
     *
     * @param start of its headers that end in "topic" and "partition"
     * @param retries whether it appends those at each retry topic, so that the first ones name the origin
     * @param headers the names of all that it adds
     */
    private record Writer(String start, boolean retries, Pattern headers) {
        static Writer owning(String start) {
            return new Writer(start, false, Pattern.compile(Pattern.quote(start) + ".*"));
        }

        Optional<Header> origin(ConsumerRecord<?, ?> record, String part) {
            return all(record, part).reduce((earlier, later) -> retries ? earlier : later);
        }

        /** Without a sign of a retry, the first of two topics may be a header that an application has copied from its input. */
        boolean isCertain(ConsumerRecord<?, ?> record) {
            List<String> topics = all(record, "topic")
                    .map(header -> new String(header.value(), UTF_8))
                    .distinct()
                    .toList();
            return !retries
                    || Stream.of(record.headers().toArray())
                            .anyMatch(header -> header.key().startsWith("retry_topic-"))
                    || topics.stream()
                            .skip(1)
                            .allMatch(later -> later.startsWith(topics.get(0))
                                    && RETRY_SUFFIX
                                            .matcher(later.substring(
                                                    topics.get(0).length()))
                                            .lookingAt());
        }

        private Stream<Header> all(ConsumerRecord<?, ?> record, String part) {
            return StreamSupport.stream(record.headers().headers(start + part).spliterator(), false)
                    .filter(header -> header.value() != null);
        }
    }

    private DeadLetters() {}

    /** The topic in which the record failed, as the writer of the letter names it. Empty if it could be one of several. */
    public static Optional<String> origin(ConsumerRecord<?, ?> record) {
        return writer(record)
                .filter(writer -> writer.isCertain(record))
                .flatMap(writer -> writer.origin(record, "topic"))
                .flatMap(header -> Bytes.printable(header.value()))
                .filter(topic -> !topic.isEmpty());
    }

    /**
     * The record as it was before it failed.
     *
     * @param partitions how many the topic has; the record returns to its partition if that exists
     * @throws UnfitData if the letter only points to its record
     */
    public static ProducerRecord<byte @Nullable [], byte @Nullable []> restored(
            ConsumerRecord<byte[], byte[]> record, String topic, int partitions) {
        boolean keyIsMadeUp = hasMadeUpKey(record);
        byte[] key = keyIsMadeUp ? null : record.key();
        if (key == null
                && (record.value() == null || (keyIsMadeUp && record.value().length == 0))
                && record.headers().lastHeader("__dlq.errors.topic") != null) {
            throw new UnfitData(
                    "the share group did not copy the record into its dead letter; produce it again from its offset in "
                            + topic);
        }
        Integer partition = originHeader(record, "partition")
                .map(header -> number(header).orElseGet(() -> new String(header.value(), UTF_8)))
                .filter(text -> text.matches("\\d{1,9}"))
                .map(Integer::valueOf)
                .filter(number -> number < partitions)
                .orElse(null);
        List<Header> own = new ArrayList<>(List.of(record.headers().toArray()));
        writer(record)
                .ifPresent(writer -> own.removeIf(
                        header -> writer.headers().matcher(header.key()).matches()));
        return new ProducerRecord<>(topic, partition, key, record.value(), own);
    }

    /** In a compacted topic, a share group gives a letter without a key one that names its origin, and a letter without a value an empty one. */
    private static boolean hasMadeUpKey(ConsumerRecord<byte[], byte[]> record) {
        Object[] origin = Stream.of("group", "topic", "partition", "offset")
                .map(part -> record.headers().lastHeader("__dlq.errors." + part))
                .map(header -> header == null || header.value() == null ? "" : new String(header.value(), UTF_8))
                .toArray();
        return Arrays.equals(record.key(), "%s:%s-%s-%s".formatted(origin).getBytes(UTF_8));
    }

    /** The number in a header that Spring writes as big-endian bytes. */
    static Optional<String> number(Header header) {
        byte[] bytes = header.value();
        boolean binary = bytes != null
                && bytes.length > 0
                && bytes.length <= Long.BYTES
                && NUMBER.matcher(header.key()).matches();
        // Other programs set the same headers as text.
        return binary && !new String(bytes, UTF_8).matches("\\d+")
                ? Optional.of(new BigInteger(bytes).toString())
                : Optional.empty();
    }

    private static Optional<Header> originHeader(ConsumerRecord<?, ?> record, String part) {
        return writer(record).flatMap(writer -> writer.origin(record, part));
    }

    /** A letter's writer appends its headers to the record's own, which any producer can choose. So the last topic tells the writer. */
    private static Optional<Writer> writer(ConsumerRecord<?, ?> record) {
        return Stream.of(record.headers().toArray())
                .filter(header -> header.value() != null && header.key().endsWith("topic"))
                .flatMap(header ->
                        WRITERS.stream().filter(writer -> header.key().equals(writer.start() + "topic")))
                .reduce((earlier, later) -> later);
    }
}
