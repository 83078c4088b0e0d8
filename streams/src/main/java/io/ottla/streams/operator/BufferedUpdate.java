package io.ottla.streams.operator;

import io.ottla.streams.task.ByteWriter;
import io.ottla.streams.task.Origin;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.api.Record;
import org.jspecify.annotations.Nullable;

/**
 * An update in a suppression buffer or a record in the buffer of a join, with version 3 of its changelog format.
 * A field is a length of 4 bytes, -1 for null, and that many bytes.
 *
 * <pre>
 * | timestamp: 8 | offset: 8 | topic field | partition: 4 | headers: 4 | key field | value field | ... |
 * | prior field | old field, or the length -2 if it equals prior | value field | time: 8 |
 * </pre>
 *
 * @param prior the value before the first buffered update
 * @param time what the buffer orders by
 */
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record BufferedUpdate(
        RecordContext source, byte @Nullable [] prior, byte @Nullable [] old, byte @Nullable [] value, long time) {
    private static final int SAME_AS_PRIOR = -2;
    private static final String VERSION_HEADER = "v";
    private static final byte VERSION = 3;
    /** Timestamp, offset, partition and time. */
    private static final long FIXED_BYTES = 3 * Long.BYTES + Integer.BYTES;

    /** The headers of its record in the changelog of a suppression buffer. */
    static Headers versionHeaders() {
        return new RecordHeaders().add(VERSION_HEADER, new byte[] {VERSION});
    }

    Record<Object, Object> toRecord(@Nullable Object key, @Nullable Object content) {
        return new Record<>(key, content, source.timestamp(), source.headers());
    }

    /** The bytes that count against the limit of a buffer. */
    long size() {
        long size = FIXED_BYTES
                + (source.topic() == null ? 0 : source.topic().length())
                + length(prior)
                + (Arrays.equals(prior, old) ? 0 : length(old))
                + length(value);
        for (Header header : source.headers()) {
            size += header.key().length() + length(header.value());
        }
        return size;
    }

    private static int length(byte @Nullable [] bytes) {
        return bytes == null ? 0 : bytes.length;
    }

    byte[] encode() {
        ByteWriter out = new ByteWriter()
                .int64(source.timestamp())
                .int64(source.offset())
                .sized(Utils.utf8(Objects.toString(source.topic(), "")))
                .int32(source.partition())
                .int32(source.headers().toArray().length);
        source.headers().forEach(header -> out.sized(Utils.utf8(header.key())).sized(header.value()));
        out.sized(prior);
        return (old != null && Arrays.equals(old, prior) ? out.int32(SAME_AS_PRIOR) : out.sized(old))
                .sized(value)
                .int64(time)
                .toArray();
    }

    static BufferedUpdate decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        long timestamp = in.getLong();
        long offset = in.getLong();
        Origin source =
                new Origin(Utils.utf8(field(in)), in.getInt(), offset, timestamp, new RecordHeaders(), null, null);
        for (int left = in.getInt(); left > 0; left--) {
            source.headers().add(Utils.utf8(field(in)), field(in));
        }
        byte[] prior = field(in);
        int length = in.getInt();
        return new BufferedUpdate(
                source,
                prior,
                length == SAME_AS_PRIOR ? prior : ByteWriter.take(in, length),
                field(in),
                in.hasRemaining() ? in.getLong() : timestamp);
    }

    private static byte @Nullable [] field(ByteBuffer in) {
        return ByteWriter.take(in, in.getInt());
    }
}
