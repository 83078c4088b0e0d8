package io.ottla.console.records;

import io.ottla.http.rest.format.SchemaFormats.Written;
import io.ottla.http.rest.schema.RegistryFormats;
import io.ottla.web.Json;
import io.ottla.web.endpoint.HttpError;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;

/** Decodes the records of one request. Bytes that cannot be decoded are shown as they are, with the reason. */
public final class PayloadDecoder {
    static final int MAX_DECODED_BYTES = 1 << 20;
    private static final int MAX_HEADERS = 100;

    private final String format;
    private final Optional<RegistryFormats> schemas;
    private final SchemaLookups lookups = new SchemaLookups();

    /**
     * A decoder for one thread.
     *
     * @param format {@code auto}, {@code text} or {@code hex}
     * @param schemas the registry with the caller's rights; empty if the cluster has no schemas
     */
    public PayloadDecoder(String format, Optional<RegistryFormats> schemas) {
        this.format = format;
        this.schemas = schemas;
    }

    /** The whole record as text. */
    public ShownRecord show(ConsumerRecord<byte[], byte[]> record) {
        Header[] all = record.headers().toArray();
        List<ShownRecord.ShownHeader> headers = Arrays.stream(all)
                .limit(MAX_HEADERS)
                .map(header -> new ShownRecord.ShownHeader(
                        header.key(), header.value() == null ? null : plain(header.value())))
                .toList();
        return new ShownRecord(
                record.partition(),
                record.offset(),
                record.timestamp(),
                record.key() == null ? null : decode(Written.key(record)),
                record.value() == null ? null : decode(Written.value(record)),
                headers,
                all.length);
    }

    private Payload plain(byte[] bytes) {
        return switch (format) {
            case "hex" -> Payload.hex(bytes);
            case "text" -> Payload.utf8(bytes);
            default -> Payload.detect(bytes);
        };
    }

    private Payload decode(Written written) {
        byte[] bytes = written.bytes();
        if (!format.equals("auto") || (written.header() == null && !looksFramed(bytes))) {
            return plain(bytes);
        }
        if (bytes.length > MAX_DECODED_BYTES) {
            return plain(bytes).withProblem("Not decoded: it is larger than 1 MiB");
        }
        if (schemas.isEmpty()) {
            return undecoded(written, "Not decoded: the registry has no schemas");
        }
        try {
            String type = lookups.formatOf(written, schemas.get()::formatOf);
            return new Payload(
                    type.toLowerCase(Locale.ROOT),
                    bytes.length,
                    Json.text(schemas.get().decode(type, written)),
                    false,
                    null);
        } catch (HttpError refusal) {
            return undecoded(written, refusal.reason());
        }
    }

    /** Eight bytes may be a long or a short framed record, so both readings are named. */
    private Payload undecoded(Written written, String reason) {
        byte[] bytes = written.bytes();
        boolean mayBeLong = written.header() == null && bytes.length == Long.BYTES;
        return plain(bytes)
                .withProblem(
                        mayBeLong
                                ? "As a 64-bit number: "
                                        + ByteBuffer.wrap(bytes).getLong() + ". If it has a schema: " + reason
                                : reason);
    }

    /** A small 64-bit number also starts with a zero byte, but would name the schema id 0. */
    private static boolean looksFramed(byte[] bytes) {
        return (bytes.length >= SchemaLookups.ID_FRAME_BYTES
                        && bytes[0] == 0
                        && ByteBuffer.wrap(bytes).getInt(1) > 0)
                || (bytes.length >= SchemaLookups.GUID_FRAME_BYTES && bytes[0] == 1);
    }
}
