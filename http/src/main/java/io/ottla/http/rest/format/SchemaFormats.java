package io.ottla.http.rest.format;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.Framing;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Rights;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * The formats whose bytes mean nothing without a schema: Avro, JSON Schema, Protobuf. Who has a schema registry at hand
 * implements them. The methods may block, and are called on threads that may; they refuse with
 * {@link io.ottla.web.endpoint.Refusal}.
 */
public interface SchemaFormats {
    /** The error code of data that expands beyond its limit. */
    int TOO_LARGE = 41301;

    /** The bytes to send for this data, in the registry's wire format. */
    Encoded encode(Field field, JsonNode data);

    /** Rejects null data with 400 if the field names a schema that does not allow null. */
    void requireNullable(Field field);

    /** The data in a key or value of the registry's wire format. */
    JsonNode decode(String type, Written written);

    /** The same formats, limited to the subjects that a caller may use. */
    default SchemaFormats limitedTo(Rights rights) {
        return this;
    }

    /**
     * A key or a value as it was written. It names its schema before the data, or in a header of its record.
     *
     * @param subject the topic's subject, which selects the context of a schema id
     * @param bytes the key or value
     * @param header the header that may name its schema; null if the record has none
     */
    @SuppressWarnings("ArrayRecordComponent") // Handed on from the consumer as they are, and never compared.
    record Written(String subject, byte[] bytes, byte @Nullable [] header) {
        /** The key of a record, which has one. */
        public static Written key(ConsumerRecord<byte[], byte[]> record) {
            return new Written(record.topic() + "-key", record.key(), header(record, Framing.header(true)));
        }

        /** The value of a record, which has one. */
        public static Written value(ConsumerRecord<byte[], byte[]> record) {
            return new Written(record.topic() + "-value", record.value(), header(record, Framing.header(false)));
        }

        private static byte @Nullable [] header(ConsumerRecord<byte[], byte[]> record, String name) {
            Header header = record.headers().lastHeader(name);
            return header == null ? null : header.value();
        }

        /** The schema's name and what is behind it. */
        public ByteBuffer framed() {
            return ByteBuffer.wrap(Framing.join(header, bytes));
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
