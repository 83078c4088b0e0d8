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
    BINARY {
        @Override
        byte[] bytesOf(JsonNode data) throws IOException {
            if (!data.isTextual()) {
                throw new IOException("not a text");
            }
            try {
                return Base64.getDecoder().decode(data.textValue());
            } catch (IllegalArgumentException notPlain) {
                // Jackson's decoder is slower, but accepts line breaks.
                return TextNode.valueOf(data.textValue().strip())
                        .getBinaryValue(Base64Variants.getDefaultVariant().withPaddingAllowed());
            }
        }

        @Override
        public Optional<byte[]> read(byte[] bytes) {
            return Optional.of(bytes);
        }
    },

    /** A JSON document, as itself. */
    JSON {
        @Override
        byte[] bytesOf(JsonNode data) {
            return Json.bytes(data);
        }

        @Override
        public Optional<byte[]> read(byte[] bytes) {
            return JsonData.compact(bytes);
        }
    },

    /** A text in UTF-8, as a string. */
    STRING {
        @Override
        byte[] bytesOf(JsonNode data) throws IOException {
            if (!data.isTextual()) {
                throw new IOException("not a text");
            }
            return data.textValue().getBytes(StandardCharsets.UTF_8);
        }

        @Override
        public Optional<byte[]> read(byte[] bytes) {
            return Bytes.utf8(bytes).map(text -> bytes);
        }
    };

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
            return data.isBinary() ? data.binaryValue() : bytesOf(data);
        } catch (IOException unfit) {
            throw HttpError.of(400, this == BINARY ? "The data is not base64 in a string" : "The data is not a string");
        }
    }

    /** The {@link Decoded#content} of these bytes; empty if they are not of this format. */
    public abstract Optional<byte[]> read(byte[] bytes);

    abstract byte[] bytesOf(JsonNode data) throws IOException;
}
