package io.ottla.streams.store;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * The headers in front of a stored value (KIP-1271). All numbers are {@link Varints}.
 *
 * <pre>
 * | size of the rest | count | key length | key | value length or -1 | value | ... |
 * </pre>
 *
 * Without headers the block is the single byte 0.
 */
final class HeaderBlock {
    private static final byte[] EMPTY = {0};
    private static final int NULL_LENGTH = -1;
    private static final int MAX_BYTES_PER_CHAR = 3;

    private HeaderBlock() {}

    /** The caller must not change the result. */
    static byte[] encode(@Nullable Headers headers) {
        Header[] all = headers == null ? null : headers.toArray();
        if (all == null || all.length == 0) {
            return EMPTY;
        }
        int room = Varints.MAX_BYTES;
        for (Header header : all) {
            room += 2 * Varints.MAX_BYTES
                    + MAX_BYTES_PER_CHAR * header.key().length()
                    + (header.value() == null ? 0 : header.value().length);
        }
        ByteBuffer content = Varints.put(ByteBuffer.allocate(room), all.length);
        for (Header header : all) {
            putField(content, Utils.utf8(header.key()));
            putField(content, header.value());
        }
        ByteBuffer block = Varints.put(ByteBuffer.allocate(Varints.MAX_BYTES + content.position()), content.position())
                .put(content.flip());
        return Arrays.copyOf(block.array(), block.position());
    }

    /** Reads the block at the start of a stored value. */
    static Headers decode(byte[] stored) {
        ByteBuffer in = ByteBuffer.wrap(stored);
        Headers headers = new RecordHeaders();
        for (int left = Varints.get(in) == 0 ? 0 : Varints.get(in); left > 0; left--) {
            headers.add(Utils.utf8(field(in)), field(in));
        }
        return headers;
    }

    /** The length of the block at the start of a stored value. */
    static int length(byte[] stored) {
        ByteBuffer in = ByteBuffer.wrap(stored);
        return Varints.get(in) + in.position();
    }

    private static void putField(ByteBuffer out, byte @Nullable [] field) {
        if (field == null) {
            Varints.put(out, NULL_LENGTH);
        } else {
            Varints.put(out, field.length).put(field);
        }
    }

    private static byte @Nullable [] field(ByteBuffer in) {
        int length = Varints.get(in);
        if (length == NULL_LENGTH) {
            return null;
        }
        Objects.checkFromIndexSize(0, length, in.remaining());
        byte[] field = new byte[length];
        in.get(field);
        return field;
    }
}
