package io.ottla.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.ottla.records.codec.Bytes;
import io.ottla.schemas.UnfitData;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/** How to read the bytes of a key or a value, or how to write them. Numbers are big-endian, as Kafka's serializers write them. */
public enum Format {
    /** By its schema, else as JSON or text, else as a guess. */
    AUTO(0),
    /** UTF-8. */
    TEXT(0),
    /** Two digits for each byte. */
    HEX(0),
    /** A whole number of 32 bits. */
    INT(Integer.BYTES),
    /** A whole number of 64 bits. */
    LONG(Long.BYTES),
    /** A fraction of 64 bits. */
    DOUBLE(Double.BYTES),
    /** 16 bytes, or the 36 characters that Kafka's serializer writes. */
    UUID(2 * Long.BYTES),
    /** By the schema that the bytes name, even if they could be a number. Only for reading. */
    SCHEMA(0);

    private final int bytes;

    Format(int bytes) {
        this.bytes = bytes;
    }

    /** The name in options and URLs. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The format with this label. */
    public static Optional<Format> labelled(String label) {
        return Stream.of(values())
                .filter(format -> format.label().equals(label))
                .findFirst();
    }

    /** The bytes in this format, or with a problem in the format that they seem to have. */
    Payload show(byte[] data) {
        if (bytes != 0 && data.length != bytes) {
            Payload seen = Guesses.of(data);
            boolean written = this == UUID && seen.format().equals(TEXT.label());
            return written
                    ? seen
                    : seen.withProblem(
                            "Not shown as " + label() + ", which has " + bytes + " bytes: this has " + data.length);
        }
        ByteBuffer buffer = ByteBuffer.wrap(data);
        return switch (this) {
            case AUTO -> Guesses.of(data);
            case SCHEMA -> Guesses.of(data).withProblem("Not decoded: it names no schema");
            case HEX -> Payload.hex(data);
            case TEXT ->
                Bytes.utf8(data)
                        .map(text -> Payload.of(label(), data, text))
                        .orElseGet(() -> Payload.of(label(), data, new String(data, UTF_8))
                                .withProblem("Some bytes are not UTF-8"));
            case INT -> Payload.of(label(), data, Integer.toString(buffer.getInt()));
            case LONG -> Payload.of(label(), data, Long.toString(buffer.getLong()));
            case DOUBLE -> Payload.of(label(), data, Double.toString(buffer.getDouble()));
            case UUID -> Payload.of(label(), data, new java.util.UUID(buffer.getLong(), buffer.getLong()).toString());
        };
    }

    /**
     * The bytes that a text stands for.
     *
     * @throws UnfitData if it is not of this format
     */
    public byte[] write(String text) {
        String word = text.strip();
        ByteBuffer buffer = ByteBuffer.allocate(bytes);
        try {
            return switch (this) {
                case AUTO, TEXT -> text.getBytes(UTF_8);
                case HEX -> HexFormat.of().parseHex(text.replaceAll("\\s", ""));
                case INT -> buffer.putInt(Integer.parseInt(word)).array();
                case LONG -> buffer.putLong(Long.parseLong(word)).array();
                case DOUBLE -> buffer.putDouble(Double.parseDouble(word)).array();
                case UUID -> uuid(word);
                case SCHEMA -> throw new IllegalStateException("only a KnownSchema writes the format " + this);
            };
        } catch (IllegalArgumentException e) {
            throw new UnfitData("'" + Payload.prefix(word, 40) + "' is no " + label() + " value");
        }
    }

    private static byte[] uuid(String text) {
        byte[] parsed = HexFormat.of().parseHex(text.replace("-", ""));
        if (parsed.length != UUID.bytes) {
            throw new IllegalArgumentException(text);
        }
        return parsed;
    }
}
