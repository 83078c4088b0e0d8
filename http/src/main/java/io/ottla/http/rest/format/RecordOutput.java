package io.ottla.http.rest.format;

import akka.util.ByteString;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.io.SerializedString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.node.BinaryNode;
import io.ottla.http.rest.format.ChosenFormats.Chosen;
import io.ottla.http.rest.format.SchemaFormats.Written;
import io.ottla.limits.OversizedRecord;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.codec.TooLargeData;
import io.ottla.web.Json;
import io.ottla.web.endpoint.HttpError;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Renders records as JSON objects in the produce format, so a consumed record can be sent back. If the client chooses
 * no format, it is detected for each key and value: JSON, else text, else base64.
 */
public final class RecordOutput {
    private static final JsonFactory FACTORY = new JsonFactory().setRootValueSeparator(null);
    private static final int UNDECODABLE = 40801;

    /** About what a record takes beside its topic's name, its key, its value and its headers. */
    private static final int FRAME_BYTES = 200;

    /** Beyond the limit of one record, a read may have this many bytes of JSON for each byte of data. */
    private static final int USUAL_EXPANSION = 8;

    /** A larger output grows as it is written. */
    private static final int MAX_EXPECTED_BYTES = 1 << 20;

    private static final SerializableString TOPIC_NAME = new SerializedString("topic_name");
    private static final SerializableString PARTITION_ID = new SerializedString("partition_id");
    private static final SerializableString OFFSET = new SerializedString("offset");
    private static final SerializableString TIMESTAMP = new SerializedString("timestamp");
    private static final SerializableString HEADERS = new SerializedString("headers");
    private static final SerializableString KEY = new SerializedString("key");
    private static final SerializableString VALUE = new SerializedString("value");
    private static final SerializableString TYPE = new SerializedString("type");
    private static final SerializableString DATA = new SerializedString("data");

    private final ChosenFormats format;
    private final JsonGenerator json;
    private final SerializerProvider trees = Json.mapper().getSerializerProviderInstance();
    private final Bytes output;
    private long decodedBytes;
    private long maxDecodedBytes = DecodeLimit.OF_NODE.bytes();
    private byte[] base64 = new byte[0];

    /** The last timestamp's second, and its text up to the fraction. Formatting a date is slow. */
    private long second = Long.MIN_VALUE;

    private String secondText = "";

    private RecordOutput(ChosenFormats format, JsonGenerator json, Bytes output) {
        this.output = output;
        this.format = format;
        this.json = json;
    }

    /**
     * One record, without a line break.
     *
     * @throws HttpError if the schema registry does not answer, or the caller may not read the schema
     */
    public static ByteString one(ChosenFormats format, ConsumerRecord<byte[], byte[]> record) {
        return all(format, List.of(record), any -> "", "");
    }

    /**
     * The records in a row, each between two texts that are written as they are.
     *
     * @param before called once for each record, in order
     * @throws HttpError if the schema registry does not answer, or the caller may not read the schema
     */
    public static ByteString all(
            ChosenFormats format,
            List<ConsumerRecord<byte[], byte[]>> records,
            Function<ConsumerRecord<byte[], byte[]>, String> before,
            String after) {
        Bytes bytes = new Bytes(expectedBytes(records));
        try (JsonGenerator json = FACTORY.createGenerator(bytes)) {
            RecordOutput output = new RecordOutput(format, json, bytes);
            for (ConsumerRecord<byte[], byte[]> record : records) {
                json.writeRaw(before.apply(record));
                output.write(record);
                json.writeRaw(after);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("a record could not be written to memory", e);
        }
        return bytes.withoutCopy();
    }

    private static int expectedBytes(List<ConsumerRecord<byte[], byte[]>> records) {
        long bytes = 0;
        for (ConsumerRecord<byte[], byte[]> record : records) {
            bytes += FRAME_BYTES + record.topic().length() + base64Bytes(record.key()) + base64Bytes(record.value());
        }
        return (int) Math.min(bytes, MAX_EXPECTED_BYTES);
    }

    private static long base64Bytes(byte @Nullable [] bytes) {
        return bytes == null ? 0 : (bytes.length + 2L) / 3 * 4;
    }

    private void write(ConsumerRecord<byte[], byte[]> record) throws IOException {
        json.writeStartObject();
        json.writeFieldName(TOPIC_NAME);
        json.writeString(record.topic());
        json.writeFieldName(PARTITION_ID);
        json.writeNumber(record.partition());
        json.writeFieldName(OFFSET);
        json.writeNumber(record.offset());
        json.writeFieldName(TIMESTAMP);
        json.writeString(timeText(record.timestamp()));
        writeHeaders(record);
        json.writeFieldName(KEY);
        writeData(format.key(), record.key(), Written::key, record);
        json.writeFieldName(VALUE);
        writeData(format.value(), record.value(), Written::value, record);
        // Only share groups count how often they have given out a record.
        if (record.deliveryCount().isPresent()) {
            json.writeNumberField("delivery_count", record.deliveryCount().get());
        }
        if (record instanceof LeasedRecord leased) {
            json.writeStringField("receipt", leased.receipt());
            json.writeNumberField("lease_ms", leased.leaseMs());
        }
        json.writeEndObject();
    }

    /** The same text as {@link Instant#toString}. */
    private String timeText(long epochMillis) {
        if (Math.floorDiv(epochMillis, 1_000) != second) {
            second = Math.floorDiv(epochMillis, 1_000);
            String text = Instant.ofEpochSecond(second).toString();
            secondText = text.substring(0, text.length() - 1);
        }
        int millis = Math.floorMod(epochMillis, 1_000);
        String point = millis < 10 ? ".00" : millis < 100 ? ".0" : ".";
        return millis == 0 ? secondText + "Z" : secondText + point + millis + "Z";
    }

    private void writeHeaders(ConsumerRecord<byte[], byte[]> record) throws IOException {
        json.writeFieldName(HEADERS);
        json.writeStartArray();
        for (Header header : record.headers()) {
            json.writeStartObject();
            json.writeStringField("name", header.key());
            json.writeFieldName(VALUE);
            if (header.value() == null) {
                json.writeNull();
            } else {
                writeBase64(header.value());
            }
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    private void writeData(
            Optional<Chosen> chosen,
            byte @Nullable [] bytes,
            Function<ConsumerRecord<byte[], byte[]>, Written> part,
            ConsumerRecord<byte[], byte[]> record)
            throws IOException {
        if (record instanceof OversizedRecord oversized) {
            json.writeStartObject();
            json.writeNumberField("error_code", SchemaFormats.TOO_LARGE);
            json.writeStringField("message", oversized.reason());
            json.writeNumberField("size", oversized.bytes());
            json.writeEndObject();
            return;
        }
        if (bytes == null) {
            json.writeNull();
            return;
        }
        json.writeStartObject();
        try {
            writeDecoded(chosen.map(asked -> decode(asked, part.apply(record))).orElseGet(() -> detect(bytes)));
        } catch (HttpError refused) {
            if (refused.code() != SchemaFormats.TOO_LARGE) {
                throw refused;
            }
            json.writeNumberField("error_code", refused.code());
            json.writeStringField("message", refused.reason());
            json.writeNumberField("size", bytes.length);
        }
        json.writeEndObject();
    }

    /** Many small records may each stay within their own limit (safety rule X1). */
    private Decoded decode(Chosen asked, Written written) {
        if (asked.waits()) {
            maxDecodedBytes += (long) USUAL_EXPANSION * written.bytes().length;
            if (decodedBytes > maxDecodedBytes) {
                throw HttpError.coded(
                        SchemaFormats.TOO_LARGE,
                        TooLargeData.describe("The data of this read", maxDecodedBytes)
                                + ", or read fewer records at once");
            }
        }
        return new Decoded(asked.name(), asked.reader().apply(written));
    }

    private void writeDecoded(Decoded decoded) throws IOException {
        if (decoded.data().isPresent()) {
            json.writeFieldName(TYPE);
            json.writeString(decoded.format());
            json.writeFieldName(DATA);
            long before = (long) output.size() + json.getOutputBuffered();
            writeTree(decoded.data().get());
            decodedBytes += output.size() + json.getOutputBuffered() - before;
        } else {
            json.writeNumberField("error_code", UNDECODABLE);
            json.writeStringField("message", "The data is not of the format " + decoded.format());
        }
    }

    private void writeTree(JsonNode data) throws IOException {
        if (data instanceof BinaryNode binary) {
            writeBase64(binary.binaryValue());
        } else {
            data.serialize(json, trees);
        }
    }

    /** The JDK's encoder uses vector instructions, and Jackson's does not. */
    private void writeBase64(byte[] bytes) throws IOException {
        int length = Math.toIntExact(base64Bytes(bytes));
        if (base64.length < length) {
            base64 = new byte[length];
        }
        json.writeRawUTF8String(base64, 0, Base64.getEncoder().encode(bytes, base64));
    }

    /** Data in a format; none if it is not of that format. */
    private record Decoded(String format, Optional<JsonNode> data) {}

    /** A number or a word alone counts as text, because it is rarely meant as JSON. */
    private static Decoded detect(byte[] bytes) {
        Optional<JsonNode> json = startsLikeJson(bytes) ? DataFormat.JSON.read(bytes) : Optional.empty();
        if (json.isPresent()) {
            return new Decoded(DataFormat.JSON.name(), json);
        }
        Optional<JsonNode> text = DataFormat.STRING.read(bytes);
        return text.isPresent()
                ? new Decoded(DataFormat.STRING.name(), text)
                : new Decoded(DataFormat.BINARY.name(), DataFormat.BINARY.read(bytes));
    }

    private static boolean startsLikeJson(byte[] bytes) {
        if (bytes.length == 0) {
            return false;
        }
        byte first = bytes[0];
        return first == '{' || first == '[' || first == '"';
    }

    private static final class Bytes extends ByteArrayOutputStream {
        Bytes(int capacity) {
            super(capacity);
        }

        ByteString withoutCopy() {
            return ByteString.fromArrayUnsafe(buf, 0, count);
        }
    }
}
