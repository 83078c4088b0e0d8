package org.apache.kafka.streams.kstream;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.internals.SessionWindow;

/** Deserializer for keys in session windows: the inner key, then the end and the start of the window. */
public class SessionWindowedDeserializer<T> implements Deserializer<Windowed<T>> {
    public static final String WINDOWED_INNER_DESERIALIZER_CLASS = "windowed.inner.deserializer.class";
    private Deserializer<T> inner;

    public SessionWindowedDeserializer() {}

    public SessionWindowedDeserializer(Deserializer<T> inner) {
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
                WINDOWED_INNER_DESERIALIZER_CLASS,
                Serde::deserializer,
                made -> made.configure(configs, isKey));
    }

    @Override
    public Windowed<T> deserialize(String topic, byte[] data) {
        return deserialize(topic, new RecordHeaders(), data);
    }

    @Override
    public Windowed<T> deserialize(String topic, Headers headers, byte[] data) {
        WindowedSerdes.ready(inner);
        if (data == null || data.length == 0) {
            return null;
        }
        ByteBuffer bytes = ByteBuffer.wrap(data);
        int length = data.length - 2 * Long.BYTES;
        Window window = new SessionWindow(bytes.getLong(length + Long.BYTES), bytes.getLong(length));
        return new Windowed<>(inner.deserialize(topic, headers, Arrays.copyOf(data, length)), window);
    }
}
