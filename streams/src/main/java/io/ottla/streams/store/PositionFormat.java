package io.ottla.streams.store;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.query.Position;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Position} as bytes, in a store's folder and in the header {@code c} of changelog records.
 *
 * <pre>
 * | version 0: 1 | topics: 4 | name length: 4 | name | partitions: 4 | partition: 4 | offset: 8 | ... | ... |
 * </pre>
 */
final class PositionFormat {
    private static final byte VERSION = 0;
    private static final String VERSION_HEADER = "v";
    private static final String POSITION_HEADER = "c";

    private PositionFormat() {}

    static byte[] encode(Position position) {
        Map<String, Map<Integer, Long>> topics = new TreeMap<>();
        int size = Byte.BYTES + Integer.BYTES;
        for (String topic : position.getTopics()) {
            Map<Integer, Long> offsets = new TreeMap<>(position.getPartitionPositions(topic));
            topics.put(topic, offsets);
            size += 2 * Integer.BYTES + Utils.utf8(topic).length + offsets.size() * (Integer.BYTES + Long.BYTES);
        }
        ByteBuffer out = ByteBuffer.allocate(size).put(VERSION).putInt(topics.size());
        topics.forEach((topic, offsets) -> {
            byte[] name = Utils.utf8(topic);
            out.putInt(name.length).put(name).putInt(offsets.size());
            offsets.forEach((partition, offset) -> out.putInt(partition).putLong(offset));
        });
        return out.array();
    }

    /** Unreadable bytes give the empty position, which promises nothing. */
    static Position decode(byte[] bytes) {
        try {
            ByteBuffer in = ByteBuffer.wrap(bytes);
            Position position = Position.emptyPosition();
            for (int topics = in.get() == VERSION ? in.getInt() : 0; topics > 0; topics--) {
                int length = in.getInt();
                String topic = new String(bytes, in.position(), length, StandardCharsets.UTF_8);
                in.position(in.position() + length);
                for (int partitions = in.getInt(); partitions > 0; partitions--) {
                    position.withComponent(topic, in.getInt(), in.getLong());
                }
            }
            return position;
        } catch (BufferUnderflowException | IndexOutOfBoundsException unreadable) {
            return Position.emptyPosition();
        }
    }

    /** A copy of the headers with the position added. */
    static Headers withPosition(@Nullable Headers headers, Position position) {
        return new RecordHeaders(headers)
                .add(VERSION_HEADER, new byte[] {VERSION})
                .add(POSITION_HEADER, encode(position));
    }

    /** The position in the headers of a changelog record, or the empty one. */
    static Position positionIn(Headers headers) {
        Header version = headers.lastHeader(VERSION_HEADER);
        Header position = headers.lastHeader(POSITION_HEADER);
        return version == null
                        || position == null
                        || position.value() == null
                        || !Arrays.equals(version.value(), new byte[] {VERSION})
                ? Position.emptyPosition()
                : decode(position.value());
    }
}
