package org.apache.kafka.streams.errors;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.streams.StreamsConfig;

/**
 * Builds the dead-letter records of the built-in handlers: the input with its headers, and six that tell the error. A letter that would
 * be too large to send lacks the stack trace, and then the value.
 */
final class DeadLetters {
    private static final int DEFAULT_MAX_BYTES = 1 << 20;

    private final String topic;
    private final int maxBytes;

    DeadLetters(Map<String, ?> configs) {
        topic = Objects.toString(configs.get(StreamsConfig.ERRORS_DEAD_LETTER_QUEUE_TOPIC_NAME_CONFIG), null);
        maxBytes = Stream.of("producer.max.request.size", "max.request.size")
                .filter(name -> configs.get(name) != null)
                .map(name -> Integer.valueOf(String.valueOf(configs.get(name)).strip()))
                .findFirst()
                .orElse(DEFAULT_MAX_BYTES);
    }

    List<ProducerRecord<byte[], byte[]>> of(ErrorHandlerContext context, Exception exception) {
        if (topic == null) {
            return List.of();
        }
        StringWriter trace = new StringWriter();
        exception.printStackTrace(new PrintWriter(trace));
        var letter = letter(context, exception, trace, context.sourceRawValue());
        if (isTooLarge(letter)) {
            letter = letter(context, exception, "left out: the record is too large", context.sourceRawValue());
        }
        if (isTooLarge(letter)) {
            letter = letter(context, exception, "left out with the value: the record is too large", null);
        }
        return List.of(letter);
    }

    private ProducerRecord<byte[], byte[]> letter(
            ErrorHandlerContext context, Exception exception, Object trace, byte[] value) {
        Long timestamp = context.timestamp() < 0 ? null : Long.valueOf(context.timestamp());
        ProducerRecord<byte[], byte[]> letter =
                new ProducerRecord<>(topic, null, timestamp, context.sourceRawKey(), value);
        if (context.headers() != null) {
            context.headers().forEach(letter.headers()::add);
        }
        add(letter, "exception", exception.getClass().getName());
        add(letter, "message", exception.getMessage());
        add(letter, "stacktrace", trace);
        add(letter, "topic", context.topic());
        add(letter, "partition", context.partition());
        add(letter, "offset", context.offset());
        return letter;
    }

    /** Counts more than a batch needs around the bytes. */
    private boolean isTooLarge(ProducerRecord<byte[], byte[]> letter) {
        long bytes = 100L + length(letter.key()) + length(letter.value());
        for (Header header : letter.headers()) {
            bytes += 10L + header.key().getBytes(StandardCharsets.UTF_8).length + length(header.value());
        }
        return bytes > maxBytes;
    }

    private static int length(byte[] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    private static void add(ProducerRecord<?, ?> letter, String name, Object value) {
        letter.headers()
                .add(
                        "__streams.errors." + name,
                        value == null ? null : value.toString().getBytes(StandardCharsets.UTF_8));
    }
}
