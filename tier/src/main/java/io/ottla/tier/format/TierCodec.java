package io.ottla.tier.format;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.actors.remote.Cbor;
import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.zip.CRC32C;

/**
 * The bytes of manifests, pages and summaries.
 *
 * <pre>
 * "OTTR" (4) | CRC32C of what follows (4) | format version = 1 (2) | one CBOR record
 * </pre>
 */
public final class TierCodec {
    private static final int MAGIC = 0x4F545452;
    private static final short VERSION = 1;
    private static final int CHECKSUM_AT = 4;
    private static final int VERSION_AT = 8;
    private static final int HEADER_BYTES = 10;
    private static final ObjectMapper MAPPER = Cbor.compactMapper();

    private TierCodec() {}

    /** The bytes of a {@link Manifest}, {@link Page} or {@link Summary}. */
    public static byte[] encode(Record value) throws IOException {
        byte[] body = MAPPER.writeValueAsBytes(value);
        ByteBuffer bytes = ByteBuffer.allocate(HEADER_BYTES + body.length);
        bytes.putInt(MAGIC).putInt(0).putShort(VERSION).put(body);
        return bytes.putInt(CHECKSUM_AT, checksum(bytes.array())).array();
    }

    /** The checksum by which other objects name these bytes. */
    public static int checksum(byte[] encoded) {
        CRC32C crc = new CRC32C();
        crc.update(encoded, VERSION_AT, encoded.length - VERSION_AT);
        return (int) crc.getValue();
    }

    /**
     * The record in an object's bytes.
     *
     * @param expected the checksum by which the object was named, if it was
     * @throws StoreException if they are damaged, are another object's, or are of a newer format
     */
    public static <T extends Record> T decode(String key, byte[] encoded, OptionalInt expected, Class<T> type)
            throws StoreException {
        ByteBuffer bytes = ByteBuffer.wrap(encoded);
        if (encoded.length < HEADER_BYTES
                || bytes.getInt(0) != MAGIC
                || bytes.getInt(CHECKSUM_AT) != checksum(encoded)
                || bytes.getInt(CHECKSUM_AT) != expected.orElse(bytes.getInt(CHECKSUM_AT))) {
            throw new StoreException(StoreException.Kind.DAMAGED, "the object " + key + " has a wrong checksum");
        }
        if (bytes.getShort(VERSION_AT) != VERSION) {
            throw new StoreException(
                    StoreException.Kind.REFUSED, "a newer version of Ottla wrote " + key + ": upgrade this node");
        }
        try {
            return Optional.ofNullable(MAPPER.readValue(encoded, HEADER_BYTES, encoded.length - HEADER_BYTES, type))
                    .orElseThrow(() -> new IOException("it holds no record"));
        } catch (IOException malformed) {
            throw new StoreException(StoreException.Kind.DAMAGED, "the object " + key + " is malformed", malformed);
        }
    }
}
