package org.apache.kafka.streams.errors;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.streams.StreamsConfig;

/** Builds the dead-letter records of the built-in handlers: the input with its headers, and six that tell the error. */
final class DeadLetters {
    private final String topic;

    DeadLetters(Map<String, ?> configs) {
        topic = Objects.toString(configs.get(StreamsConfig.ERRORS_DEAD_LETTER_QUEUE_TOPIC_NAME_CONFIG), null);
    }

    List<ProducerRecord<byte[], byte[]>> of(ErrorHandlerContext context, Exception exception) {
        if (topic == null) {
            return List.of();
        }
        StringWriter trace = new StringWriter();
        exception.printStackTrace(new PrintWriter(trace));
        Long timestamp = context.timestamp() < 0 ? null : Long.valueOf(context.timestamp());
        ProducerRecord<byte[], byte[]> letter =
                new ProducerRecord<>(topic, null, timestamp, context.sourceRawKey(), context.sourceRawValue());
        if (context.headers() != null) {
            context.headers().forEach(letter.headers()::add);
        }
        add(letter, "exception", exception.getClass().getName());
        add(letter, "message", exception.getMessage());
        add(letter, "stacktrace", trace);
        add(letter, "topic", context.topic());
        add(letter, "partition", context.partition());
        add(letter, "offset", context.offset());
        return List.of(letter);
    }

    private static void add(ProducerRecord<?, ?> letter, String name, Object value) {
        letter.headers()
                .add(
                        "__streams.errors." + name,
                        value == null ? null : value.toString().getBytes(StandardCharsets.UTF_8));
    }
}
