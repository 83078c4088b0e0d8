package io.ottla.http.rest.v3;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.http.rest.format.Scalars;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.web.endpoint.HttpError;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.jspecify.annotations.Nullable;

/**
 * A record that a client wants to be sent.
 *
 * @param record as the producer takes it
 * @param key what is told of its key
 * @param value what is told of its value
 * @param schedule when it is due; null if it is sent to its topic now
 */
record Outgoing(
        ProducerRecord<byte[], byte[]> record,
        DataPart key,
        DataPart value,
        @Nullable Schedule schedule) {
    private static final int NEGATIVE_PARTITION = 40402;
    private static final Set<String> HEADER_FIELDS = Set.of("name", "value");

    /** Those of a request, of an entry of a batch, and of a record that was read and is sent back. */
    private static final Set<String> FIELDS = Set.of(
            "partition_id",
            "key",
            "value",
            "headers",
            "timestamp",
            "deliver_at",
            "delay_ms",
            "schedule_id",
            "id",
            "cluster_id",
            "topic_name",
            "offset",
            "position",
            "delivery_count",
            "receipt",
            "lease_ms",
            "lease_ends_at");

    /**
     * Reads a record of a request.
     *
     * @throws HttpError if it is not one
     */
    static Outgoing of(String topic, JsonNode request, DataParts parts) {
        if (!request.isObject()) {
            throw HttpError.of(400, "A record must be a JSON object");
        }
        parts.requireOnly(request, FIELDS);
        Fields.list(request, "headers").forEach(header -> parts.requireOnly(header, HEADER_FIELDS));
        Integer partition = Fields.number(request, "partition_id").orElse(null);
        if (partition != null && partition < 0) {
            throw HttpError.coded(NEGATIVE_PARTITION, "Invalid partition " + partition);
        }
        DataPart key = parts.read(topic, true, request.path("key"));
        DataPart value = parts.read(topic, false, request.path("value"));
        return new Outgoing(
                new ProducerRecord<>(
                        topic, partition, timestamp(request), key.bytes(), value.bytes(), headers(request)),
                key,
                value,
                schedule(request));
    }

    /** When a record is due, and the id by which its writer can replace or cancel it. */
    record Schedule(long dueMs, @Nullable String id) {}

    private static @Nullable Schedule schedule(JsonNode request) {
        String at = wholeOrText(request, "deliver_at");
        String delayMs = wholeOrText(request, "delay_ms");
        String id = Fields.text(request, "schedule_id").orElse(null);
        if (at == null && delayMs == null && id == null) {
            return null;
        }
        if (timestamp(request) != null) {
            throw HttpError.of(400, "A scheduled record gets the time of its delivery; leave out the field timestamp");
        }
        try {
            return new Schedule(ScheduledTopic.dueMs(at, delayMs, System.currentTimeMillis()), id);
        } catch (IllegalArgumentException refused) {
            throw HttpError.of(400, String.valueOf(refused.getMessage()));
        }
    }

    private static @Nullable String wholeOrText(JsonNode request, String name) {
        return Scalars.longValue(request.path(name))
                .map(String::valueOf)
                .or(() -> Fields.text(request, name))
                .orElse(null);
    }

    /** What the producer gets. */
    ProducerRecord<byte[], byte[]> toSend() {
        return schedule == null
                ? record
                : ScheduledTopic.wrap(record, ScheduledTopic.AT, schedule.dueMs(), schedule.id());
    }

    /** The answer to the client when the record is in the log. */
    ObjectNode acknowledge(ObjectNode answer, String clusterId, RecordMetadata sent) {
        answer.put("cluster_id", clusterId).put("topic_name", record.topic());
        if (schedule != null) {
            answer.put("deliver_at", Instant.ofEpochMilli(schedule.dueMs()).toString())
                    .put("schedule_number", sent.offset());
        } else {
            answer.put("partition_id", sent.partition()).put("offset", sent.offset());
            if (sent.hasTimestamp()) {
                answer.put("timestamp", Instant.ofEpochMilli(sent.timestamp()).toString());
            }
        }
        key.tell(answer, "key");
        value.tell(answer, "value");
        return answer;
    }

    private static @Nullable Long timestamp(JsonNode request) {
        JsonNode field = request.path("timestamp");
        if (Scalars.isBlank(field)) {
            return null;
        }
        try {
            long millis = Scalars.longValue(field)
                    .orElseGet(() ->
                            OffsetDateTime.parse(field.asText()).toInstant().toEpochMilli());
            if (millis < 0) {
                throw HttpError.of(400, "The timestamp must not be before 1970");
            }
            return millis;
        } catch (DateTimeParseException e) {
            throw HttpError.of(400, "The timestamp must be as in 2026-11-22T10:15:30Z");
        }
    }

    private static Headers headers(JsonNode request) {
        RecordHeaders headers = new RecordHeaders();
        for (JsonNode header : Fields.list(request, "headers")) {
            headers.add(Fields.requiredText(header, "name"), DataParts.base64(header.path("value")));
        }
        return headers;
    }
}
