package io.ottla.http.rest.format;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.schemas.Framing;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Rights;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * The formats whose bytes mean nothing without a schema: Avro, JSON Schema, Protobuf. The methods may block, and are called on threads that may; they refuse with
 * {@link io.ottla.web.endpoint.Refusal}.
 */
public interface SchemaFormats {
    /** The names of these formats. */
    Set<String> TYPES = Set.of("AVRO", "JSONSCHEMA", "PROTOBUF");

    /** The error code of data that is not of its format. */
    int UNDECODABLE = 40801;

    /** The error code of data that expands beyond its limit. */
    int TOO_LARGE = 41301;

    /** The bytes to send for this data, in the registry's wire format. */
    Encoded encode(Field field, JsonNode data);

    /** Rejects null data with 400 if the field names a schema that does not allow null. */
    void requireNullable(Field field);

    /** The data in a key or value of the registry's wire format. Without a type, its schema may be of any. */
    Decoded decode(Optional<String> type, Written written);

    /** Refuses with 403 unless the caller may read the schema of data that {@link #decode} has decoded for somebody. */
    default void requireReadable(Written written) {}

    /** A variant of these formats that refuses data of which a part would be dropped. */
    default SchemaFormats strict() {
        return this;
    }

    /** The formats that a call to produce asks for. */
    default SchemaFormats askedBy(Call call) {
        return isStrict(call) ? strict() : this;
    }

    /** Whether a call to produce wants to be refused where a part of its data would be dropped. */
    static boolean isStrict(Call call) {
        return Scalars.flag(TextNode.valueOf(call.query("strict").orElse("true")))
                .orElseThrow(() -> HttpError.of(400, "The query parameter strict must be true or false"));
    }

    /** A variant of these formats that is limited to the subjects that a caller may use. */
    default SchemaFormats limitedTo(Rights rights) {
        return this;
    }

    /** The key or the value of a record. It names its schema before the data, or in a header. */
    record Written(ConsumerRecord<byte[], byte[]> record, boolean key) {
        /** The key or value; null as in Kafka's record. */
        public byte[] bytes() {
            return key ? record.key() : record.value();
        }

        /** The topic's subject, which selects the context of a schema id. */
        public String subject() {
            return record.topic() + (key ? "-key" : "-value");
        }

        /** The header that names its schema; null if the record has none. */
        public byte @Nullable [] header() {
            Header header = record.headers().lastHeader(Framing.header(key));
            return header == null ? null : header.value();
        }

        /** The schema's name and what is behind it. */
        public ByteBuffer framed() {
            return ByteBuffer.wrap(Framing.join(header(), bytes()));
        }
    }

    /**
     * A key or a value, and what its client said about its schema.
     *
     * @param topic where it goes
     * @param key whether it is the key
     * @param type {@code AVRO}, {@code JSONSCHEMA} or {@code PROTOBUF}, if it was told
     * @param schema the schema's text
     * @param schemaId the schema's id
     * @param schemaVersion its version in its subject
     * @param subject its subject
     * @param subjectNameStrategy how the subject is named otherwise
     */
    record Field(
            String topic,
            boolean key,
            Optional<String> type,
            Optional<String> schema,
            Optional<Integer> schemaId,
            Optional<Integer> schemaVersion,
            Optional<String> subject,
            Optional<String> subjectNameStrategy) {}

    /**
     * Data as bytes, and the schema that they were written by.
     *
     * @param bytes what is sent
     * @param type {@code AVRO}, {@code JSONSCHEMA} or {@code PROTOBUF}
     * @param subject where the schema is registered
     * @param schemaId its id
     * @param schemaVersion its version in the subject
     */
    @SuppressWarnings("ArrayRecordComponent") // Handed on to the producer as they are, and never compared.
    record Encoded(byte[] bytes, String type, String subject, int schemaId, int schemaVersion) {}

    /** Whether a decoding error is the record's fault. After an outage or a missing right, the record must be read again. */
    static boolean isBadRecord(HttpError error) {
        return !error.isFailure() && error.status() != 403;
    }
}
