package io.ottla.records.exchange;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.records.Payload;
import io.ottla.records.ShownRecord;
import io.ottla.records.codec.Bytes;
import io.ottla.records.codec.JsonData;
import io.ottla.schemas.UnfitData;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;

/**
 * Records as JSON lines, which keep their bytes: a string where they are UTF-8, else an object with their base64. A decoded record adds
 * the fields {@code decoded} and {@code decoding}.
 */
public final class JsonLines {
    private JsonLines() {}

    /** The line of a record, without its end. */
    public static String write(ConsumerRecord<byte[], byte[]> record, @Nullable ShownRecord shown) {
        ObjectNode line = JsonData.NODES
                .objectNode()
                .put("topic", record.topic())
                .put("partition", record.partition())
                .put("offset", record.offset())
                .put("timestamp", Instant.ofEpochMilli(record.timestamp()).toString());
        line.set("key", exact(record.key()));
        line.set("value", exact(record.value()));
        ArrayNode headers = line.putArray("headers");
        record.headers()
                .forEach(header -> headers.addObject().put("key", header.key()).set("value", exact(header.value())));
        if (shown != null) {
            ObjectNode decoded = line.putObject("decoded");
            decoded.set("key", meant(shown.key(), record.key()));
            decoded.set("value", meant(shown.value(), record.value()));
            ArrayNode meantHeaders = decoded.putArray("headers");
            Iterator<Header> written = record.headers().iterator();
            shown.headers()
                    .forEach(header -> meantHeaders
                            .addObject()
                            .put("key", header.name())
                            .set("value", meant(header.value(), written.next().value())));
            ObjectNode decoding = line.putObject("decoding");
            decoding.set("key", decoding(shown.key(), decoded.path("key")));
            decoding.set("value", decoding(shown.value(), decoded.path("value")));
            LineEdits.addChecksums(line);
        }
        return JsonData.text(line);
    }

    private static JsonNode exact(byte @Nullable [] bytes) {
        return bytes == null
                ? NullNode.instance
                : Bytes.utf8(bytes).<JsonNode>map(TextNode::valueOf).orElseGet(() -> Bytes.base64(bytes));
    }

    private static JsonNode meant(@Nullable Payload payload, byte @Nullable [] bytes) {
        if (payload == null || bytes == null) {
            return NullNode.instance;
        }
        return payload.truncated() ? TextNode.valueOf(payload.wholeText(bytes)) : payload.json();
    }

    private static JsonNode decoding(@Nullable Payload payload, JsonNode data) {
        if (payload == null) {
            return NullNode.instance;
        }
        ObjectNode how = JsonData.NODES
                .objectNode()
                .put("format", payload.format())
                .put("guess", payload.guess())
                .put("problem", payload.problem());
        payload.contexts().forEach(context -> how.withArrayProperty("contexts").add(context));
        if (payload.omitted() != null) {
            how.put("omitted", payload.omitted());
        }
        Payload.Source schema = payload.schema();
        if (schema != null) {
            how.put("schemaId", schema.id())
                    .put("subject", schema.subject())
                    .put("version", schema.version())
                    .put("message", schema.message());
        }
        LongNumbers.list(data, how);
        return how;
    }

    /**
     * The record in a line. Only {@code value} is required. The partition is negative where the line has none. The record has no
     * {@link #timestamp}, which is costly to parse and seldom needed.
     *
     * @throws UnfitData with the field that is wrong
     */
    public static ConsumerRecord<byte[], byte[]> read(JsonNode line) {
        if (!line.has("value")) {
            throw new UnfitData("the field 'value' is missing, so this is no record as 'tail --json' prints them");
        }
        RecordHeaders headers = new RecordHeaders();
        JsonNode given = line.path("headers");
        given.properties().forEach(header -> headers.add(header.getKey(), bytes(header.getValue(), "headers")));
        for (JsonNode header : given.isObject() ? List.<JsonNode>of() : given) {
            if (!header.path("key").isTextual()) {
                throw new UnfitData("each of the headers must be an object with 'key' and 'value'");
            }
            headers.add(header.path("key").asText(), bytes(header.path("value"), "headers"));
        }
        return new ConsumerRecord<>(
                line.path("topic").asText(""),
                line.path("partition").asInt(-1),
                line.path("offset").asLong(-1),
                ConsumerRecord.NO_TIMESTAMP,
                TimestampType.CREATE_TIME,
                ConsumerRecord.NULL_SIZE,
                ConsumerRecord.NULL_SIZE,
                bytes(line.path("key"), "key"),
                bytes(line.path("value"), "value"),
                headers,
                Optional.empty());
    }

    /** Any other JSON stands for its own text. */
    private static byte @Nullable [] bytes(JsonNode value, String field) {
        if (value.isNull() || value.isMissingNode()) {
            return null;
        }
        return Bytes.isIn(value) ? Bytes.of(value, field) : JsonData.text(value).getBytes(UTF_8);
    }

    /**
     * The timestamp in a line; negative if it has none.
     *
     * @throws UnfitData if it is no time
     */
    public static long timestamp(JsonNode line) {
        JsonNode value = line.path("timestamp");
        try {
            return value.isTextual()
                    ? OffsetDateTime.parse(value.asText()).toInstant().toEpochMilli()
                    : value.asLong(-1);
        } catch (DateTimeException | ArithmeticException e) {
            throw new UnfitData(
                    "the field 'timestamp' must be a time such as 2026-12-26T10:15:30Z, or epoch milliseconds");
        }
    }
}
