package io.ottla.http.rest.format;

import akka.util.ByteString;
import io.ottla.http.rest.format.ChosenFormats.Chosen;
import io.ottla.http.rest.format.SchemaFormats.Written;
import io.ottla.limits.records.OversizedRecord;
import io.ottla.records.codec.DecodeLimit;
import io.ottla.records.codec.TooLargeData;
import io.ottla.web.endpoint.HttpError;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * Renders records as JSON objects in the produce format, so a consumed record can be sent back. Data that is not of its format comes as
 * an error with its bytes, so the client has every record that it passes.
 */
public final class RecordOutput {
    /** About what a record takes beside its topic's name, its key, its value and its headers. */
    private static final int FRAME_BYTES = 220;

    /** Beyond the limit of one record, a read may have this many bytes of JSON for each byte of data. */
    private static final int USUAL_EXPANSION = 8;

    /** A larger output grows as it is written. */
    private static final int MAX_EXPECTED_BYTES = 1 << 20;

    private final JsonBuffer json;
    private long decodedBytes;
    private long maxDecodedBytes = DecodeLimit.OF_NODE.bytes();

    /** The last record's topic, and the start of its object. */
    private String topic = "";

    private byte[] start = {};

    /** The last timestamp's second, and its text up to the fraction. Formatting a date is slow. */
    private long second = Long.MIN_VALUE;

    private String secondText = "";

    /** The last record's key and value, as far as they were decoded by a schema. */
    private final List<Written> bySchema = new ArrayList<>(2);

    /** Whether a schema that is imported later may change the last record's output. */
    private boolean lacksSchema;

    /** An output that appends to this buffer. */
    public RecordOutput(JsonBuffer json) {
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
        RecordOutput output = new RecordOutput(new JsonBuffer(expectedBytes(records)));
        for (ConsumerRecord<byte[], byte[]> record : records) {
            output.json.raw(before.apply(record));
            output.write(format, record);
            output.json.raw(after);
        }
        return output.json.result();
    }

    private static int expectedBytes(List<ConsumerRecord<byte[], byte[]>> records) {
        long bytes = 0;
        for (ConsumerRecord<byte[], byte[]> record : records) {
            bytes += FRAME_BYTES
                    + record.topic().length()
                    + JsonBuffer.base64Bytes(record.key())
                    + JsonBuffer.base64Bytes(record.value());
        }
        return (int) Math.min(bytes, MAX_EXPECTED_BYTES);
    }

    /**
     * Appends a record that other readers may have encoded already.
     *
     * @throws HttpError if the schema registry does not answer, or the caller may not read the schema
     */
    public void write(ChosenFormats format, SharedRecord shared) {
        SharedRecord.Encoding known = shared.encoding(format);
        if (known != null) {
            for (Written decoded : known.bySchema()) {
                (decoded.key() ? format.key() : format.value())
                        .schemas()
                        .orElseThrow()
                        .requireReadable(decoded);
            }
            json.raw(known.json());
            return;
        }
        int start = json.size();
        write(format, shared.record());
        if (!lacksSchema && shared.hasRoomFor(json.size() - start)) {
            shared.keep(format, json.copyFrom(start), List.copyOf(bySchema));
        }
    }

    private void write(ChosenFormats format, ConsumerRecord<byte[], byte[]> record) {
        bySchema.clear();
        lacksSchema = false;
        if (!topic.equals(record.topic())) {
            topic = record.topic();
            start = new JsonBuffer(FRAME_BYTES)
                    .raw("{\"topic_name\":")
                    .string(topic)
                    .raw(",\"partition_id\":")
                    .result()
                    .toArray();
        }
        json.raw(start).number(record.partition()).raw(",\"offset\":").number(record.offset());
        json.raw(",\"timestamp\":\"").raw(timeText(record.timestamp())).raw("\",\"headers\":[");
        writeHeaders(record);
        json.raw("],\"key\":");
        writeData(format.key(), new Written(record, true));
        json.raw(",\"value\":");
        writeData(format.value(), new Written(record, false));
        // Only share groups count how often they have given out a record.
        record.deliveryCount()
                .ifPresent(count -> json.raw(",\"delivery_count\":").number(count));
        if (record instanceof LeasedRecord leased) {
            json.raw(",\"receipt\":")
                    .string(leased.receipt())
                    .raw(",\"lease_ms\":")
                    .number(leased.leaseMs())
                    .raw(",\"lease_ends_at\":\"")
                    .raw(timeText(leased.leaseEndsAtMs()))
                    .raw("\"");
        }
        json.raw("}");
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

    private void writeHeaders(ConsumerRecord<byte[], byte[]> record) {
        String separator = "";
        for (Header header : record.headers()) {
            json.raw(separator).raw("{\"name\":").string(header.key()).raw(",\"value\":");
            writeBase64(header.value()).raw("}");
            separator = ",";
        }
    }

    private JsonBuffer writeBase64(byte @Nullable [] bytes) {
        return bytes == null ? json.raw("null") : json.base64(bytes);
    }

    private void writeData(Chosen chosen, Written written) {
        byte[] bytes = written.bytes();
        if (written.record() instanceof OversizedRecord oversized) {
            writeError(SchemaFormats.TOO_LARGE, oversized.reason(), oversized.bytes())
                    .raw("}");
            return;
        }
        if (bytes == null) {
            json.raw("null");
            return;
        }
        try {
            Decoded decoded = decode(chosen, written);
            json.raw("{\"type\":\"")
                    .raw(decoded.type())
                    .raw("\",\"data\":")
                    .data(decoded)
                    .raw("}");
        } catch (HttpError refused) {
            if (!SchemaFormats.isBadRecord(refused)) {
                throw refused;
            }
            lacksSchema |= chosen.waits();
            writeError(refused.code(), refused.reason(), bytes.length).raw(",\"bytes\":");
            writeBase64(bytes).raw("}");
        }
    }

    private JsonBuffer writeError(int code, String message, long size) {
        return json.raw("{\"error_code\":")
                .number(code)
                .raw(",\"message\":")
                .string(message)
                .raw(",\"size\":")
                .number(size);
    }

    /** Many small records may each stay within their own limit (safety rule X1). */
    private Decoded decode(Chosen asked, Written written) {
        if (!asked.waits()) {
            return asked.reader().apply(written);
        }
        maxDecodedBytes += (long) USUAL_EXPANSION * written.bytes().length;
        if (decodedBytes > maxDecodedBytes) {
            throw HttpError.coded(
                    SchemaFormats.TOO_LARGE,
                    TooLargeData.describe("The data of this read", maxDecodedBytes)
                            + ", or read fewer records at once");
        }
        Decoded decoded = asked.reader().apply(written);
        decodedBytes += decoded.content().length;
        if (SchemaFormats.TYPES.contains(decoded.type())) {
            bySchema.add(written);
        }
        return decoded;
    }
}
