package io.ottla.streams.operator;

import io.ottla.streams.store.Varints;
import io.ottla.streams.task.BaseContext;
import io.ottla.streams.task.ByteWriter;
import io.ottla.streams.task.NeedsDefaults;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.jspecify.annotations.Nullable;

/**
 * The format of table updates in a repartition topic. The last byte tells which values are present.
 *
 * <pre>
 * | old value | 0 |
 * | new value | 1 |
 * | length of the new value, see {@link Varints} | new value | old value | 2 |
 * </pre>
 */
public record ChangeSerde(@Nullable Serde<Object> inner)
        implements Serializer<Change>, Deserializer<Change>, NeedsDefaults {
    private static final int ONLY_OLD = 0;
    private static final int ONLY_NEW = 1;
    private static final int BOTH = 2;

    @SuppressWarnings("unchecked") // The default serde takes the values of the table.
    @Override
    public Object bind(BaseContext context) {
        return inner == null ? new ChangeSerde((Serde<Object>) context.valueSerde()) : this;
    }

    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {}

    @Override
    public void close() {}

    @Override
    public byte[] serialize(String topic, Change change) {
        return serialize(topic, new RecordHeaders(), change);
    }

    @Override
    public byte[] serialize(String topic, Headers headers, Change change) {
        Codec codec = codec(topic);
        byte[] value = codec.write(headers, change.value());
        byte[] old = codec.write(headers, change.old());
        ByteWriter out = new ByteWriter();
        if (value != null && old != null) {
            ByteBuffer length = Varints.put(ByteBuffer.allocate(Varints.MAX_BYTES), value.length);
            out.raw(Arrays.copyOf(length.array(), length.position()));
        }
        return out.raw(value)
                .raw(old)
                .int8(value == null ? ONLY_OLD : old == null ? ONLY_NEW : BOTH)
                .toArray();
    }

    @Override
    public Change deserialize(String topic, byte[] bytes) {
        return deserialize(topic, new RecordHeaders(), bytes);
    }

    @Override
    public Change deserialize(String topic, Headers headers, byte[] bytes) {
        Codec codec = codec(topic);
        ByteBuffer in = ByteBuffer.wrap(bytes, 0, bytes.length - 1);
        int kind = Objects.checkIndex(bytes[bytes.length - 1], BOTH + 1);
        Object value = kind == ONLY_OLD
                ? null
                : codec.read(headers, ByteWriter.take(in, kind == ONLY_NEW ? in.remaining() : Varints.get(in)));
        return new Change(
                value, kind == ONLY_NEW ? null : codec.read(headers, ByteWriter.take(in, in.remaining())), true);
    }

    private Codec codec(String topic) {
        Serde<Object> bound = Objects.requireNonNull(inner, "bind() must come first");
        return new Codec(bound.serializer(), bound.deserializer(), topic);
    }
}
