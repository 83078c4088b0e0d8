package io.ottla.http.rest.format;

import com.fasterxml.jackson.core.Base64Variants;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.ottla.records.codec.Bytes;
import io.ottla.records.codec.JsonData;
import io.ottla.web.Json;
import io.ottla.web.endpoint.HttpError;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The JSON representation of a key or value that needs no schema. */
public enum DataFormat {
    /** Any bytes, as base64. */
    BINARY,
    /** A JSON document, as itself. */
    JSON,
    /** A text in UTF-8, as a string. */
    STRING;

    /** The format of this name, whatever its case. */
    public static Optional<DataFormat> named(String name) {
        return switch (name.toUpperCase(Locale.ROOT)) {
            case "BINARY" -> Optional.of(BINARY);
            case "JSON" -> Optional.of(JSON);
            case "STRING" -> Optional.of(STRING);
            default -> Optional.empty();
        };
    }

    /**
     * The bytes to send for this data, which {@link ProducedJson} may have made already; null for none.
     *
     * @throws HttpError with 400 if the data does not fit the format
     */
    public byte @Nullable [] write(JsonNode data) {
        if (Scalars.isAbsent(data)) {
            return null;
        }
        try {
            if (data.isBinary() || this == JSON) {
                return data.isBinary() ? data.binaryValue() : Json.bytes(data);
            }
            if (!data.isTextual()) {
                throw new IOException("not a text");
            }
            return this == STRING ? data.textValue().getBytes(StandardCharsets.UTF_8) : base64(data.textValue());
        } catch (IOException unfit) {
            throw HttpError.of(400, this == BINARY ? "The data is not base64 in a string" : "The data is not a string");
        }
    }

    private static byte[] base64(String text) throws IOException {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException notPlain) {
            // Jackson's decoder is slower, but accepts line breaks.
            return TextNode.valueOf(text.strip())
                    .getBinaryValue(Base64Variants.getDefaultVariant().withPaddingAllowed());
        }
    }

    /** The data in these bytes; empty if they are not of this format. */
    Optional<Decoded> read(byte[] bytes) {
        Optional<byte[]> content = switch (this) {
            case BINARY -> Optional.of(bytes);
            case JSON -> JsonData.compact(bytes);
            case STRING -> Bytes.utf8(bytes).map(text -> bytes);
        };
        return content.map(found -> new Decoded(name(), found));
    }
}
