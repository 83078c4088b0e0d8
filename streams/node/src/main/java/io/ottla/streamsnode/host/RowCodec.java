package io.ottla.streamsnode.host;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.streams.store.StoreReader;
import io.ottla.web.Json;
import io.ottla.web.endpoint.HttpError;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.BooleanSerializer;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.DoubleSerializer;
import org.apache.kafka.common.serialization.FloatSerializer;
import org.apache.kafka.common.serialization.IntegerSerializer;
import org.apache.kafka.common.serialization.LongSerializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.ShortSerializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.kstream.Window;
import org.apache.kafka.streams.state.StateSerdes;
import org.jspecify.annotations.Nullable;

/** Converts the keys of a query to bytes, and rows to JSON, according to a store's serdes. */
record RowCodec(StateSerdes<?, ?> serdes, boolean base64, boolean threadSafeSerdes) {
    /** Any other deserializer may have state that a task is using at the same time. */
    private static final List<Class<?>> STATELESS = Stream.<Serde<?>>of(
                    Serdes.String(),
                    Serdes.Long(),
                    Serdes.Integer(),
                    Serdes.Short(),
                    Serdes.Double(),
                    Serdes.Float(),
                    Serdes.Boolean(),
                    Serdes.UUID())
            .<Class<?>>map(serde -> serde.deserializer().getClass())
            .toList();

    Bytes key(String text) {
        try {
            return Bytes.wrap(base64 ? Base64.getDecoder().decode(text) : serialize(text));
        } catch (IllegalArgumentException e) {
            throw HttpError.of(
                    400, "The key '" + text + "' must be " + (base64 ? "Base64" : "a number of the store's key type"));
        }
    }

    private byte[] serialize(String text) {
        Serializer<?> keys = serdes.keySerializer();
        return switch (keys) {
            case LongSerializer longs -> longs.serialize(serdes.topic(), Long.valueOf(text));
            case IntegerSerializer integers -> integers.serialize(serdes.topic(), Integer.valueOf(text));
            case ShortSerializer shorts -> shorts.serialize(serdes.topic(), Short.valueOf(text));
            case DoubleSerializer doubles -> doubles.serialize(serdes.topic(), Double.valueOf(text));
            case FloatSerializer floats -> floats.serialize(serdes.topic(), Float.valueOf(text));
            case BooleanSerializer booleans -> {
                if (!text.matches("true|false")) {
                    throw HttpError.of(400, "The key '" + text + "' must be true or false");
                }
                yield booleans.serialize(serdes.topic(), Boolean.valueOf(text));
            }
            default ->
                keys instanceof StringSerializer strings
                        ? strings.serialize(serdes.topic(), text)
                        : text.getBytes(UTF_8);
        };
    }

    ObjectNode json(StoreReader.Row row, int partition) {
        ObjectNode json = Json.object();
        json.set("key", datum(row.key(), serdes.keyDeserializer()));
        json.set("value", datum(row.value(), serdes.valueDeserializer()));
        Window window = row.window();
        if (window != null) {
            json.putObject("window").put("start", window.start()).put("end", window.end());
        }
        if (row.timestamp() >= 0) {
            json.put("timestamp", row.timestamp());
        }
        return json.put("partition", partition);
    }

    private JsonNode datum(@Nullable Bytes bytes, Deserializer<?> deserializer) {
        if (bytes == null) {
            return NullNode.getInstance();
        }
        Optional<JsonNode> decoded = base64 ? Optional.empty() : decode(bytes.get(), deserializer);
        return decoded.orElseGet(
                () -> Json.object().put("base64", Base64.getEncoder().encodeToString(bytes.get())));
    }

    private Optional<JsonNode> decode(byte[] bytes, Deserializer<?> deserializer) {
        if (!threadSafeSerdes && !STATELESS.contains(deserializer.getClass())) {
            return parse(new String(bytes, UTF_8));
        }
        try {
            Object value = deserializer.deserialize(serdes.topic(), new RecordHeaders(), bytes);
            if (value instanceof String
                    || value instanceof Number
                    || value instanceof Boolean
                    || value instanceof UUID) {
                return Optional.of(Json.mapper().<JsonNode>valueToTree(value));
            }
            // Avro records and JSON trees print themselves as JSON.
            return parse(new String(bytes, UTF_8)).or(() -> parse(String.valueOf(value)));
        } catch (RuntimeException | LinkageError | StackOverflowError | AssertionError unreadable) {
            return Optional.empty();
        }
    }

    private static Optional<JsonNode> parse(String text) {
        try {
            return Optional.of(Json.mapper().readTree(text)).filter(JsonNode::isContainerNode);
        } catch (IOException notJson) {
            return Optional.empty();
        }
    }
}
