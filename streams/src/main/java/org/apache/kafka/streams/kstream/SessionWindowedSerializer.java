package org.apache.kafka.streams.kstream;

import java.nio.ByteBuffer;
import java.util.Map;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.kstream.internals.WindowedSerializer;

/** Serializer for keys in session windows: the inner key, then the end and the start of the window. */
public class SessionWindowedSerializer<T> implements WindowedSerializer<T> {
    public static final String WINDOWED_INNER_SERIALIZER_CLASS = "windowed.inner.serializer.class";
    private Serializer<T> inner;

    public SessionWindowedSerializer() {}

    public SessionWindowedSerializer(Serializer<T> inner) {
        this.inner = inner;
    }

    @Override
    public void close() {
        if (inner != null) {
            inner.close();
        }
    }

    @Override
    public void configure(Map<String, ?> configs, boolean isKey) {
        inner = WindowedSerdes.inner(
                inner,
                configs,
                WINDOWED_INNER_SERIALIZER_CLASS,
                Serde::serializer,
                made -> made.configure(configs, isKey));
    }

    @Override
    public byte[] serialize(String topic, Windowed<T> data) {
        return serialize(topic, new RecordHeaders(), data);
    }

    @Override
    public byte[] serializeBaseKey(String topic, Headers headers, Windowed<T> data) {
        return WindowedSerdes.ready(inner).serialize(topic, headers, data.key());
    }

    @Override
    public byte[] serialize(String topic, Headers headers, Windowed<T> data) {
        WindowedSerdes.ready(inner);
        if (data == null) {
            return null;
        }
        byte[] key = serializeBaseKey(topic, headers, data);
        return ByteBuffer.allocate(key.length + 2 * Long.BYTES)
                .put(key)
                .putLong(data.window().end())
                .putLong(data.window().start())
                .array();
    }
}
