package org.apache.kafka.streams.kstream;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Map;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.internals.TimeWindow;

/** Deserializer for keys in time windows: the inner key, then the start of the window. */
public class TimeWindowedDeserializer<T> implements Deserializer<Windowed<T>> {
    public static final String WINDOWED_INNER_DESERIALIZER_CLASS = "windowed.inner.deserializer.class";
    private Deserializer<T> inner;
    public static final String WINDOW_SIZE_MS_CONFIG = "window.size.ms";
    private Long windowSize;
    private boolean sizeFromConstructor;
    private boolean changelog;

    public TimeWindowedDeserializer() {}

    public TimeWindowedDeserializer(Deserializer<T> inner, Long windowSize) {
        this.inner = inner;
        this.windowSize = windowSize;
        sizeFromConstructor = windowSize != null;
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
        Object size = configs.get(WINDOW_SIZE_MS_CONFIG);
        if (size == null ? windowSize == null : sizeFromConstructor) {
            throw new IllegalArgumentException("Either set window.size.ms or pass the size to the constructor");
        }
        if (size != null) {
            windowSize = Long.valueOf(size.toString());
        }
    }

    public Long getWindowSize() {
        return windowSize;
    }

    public void setIsChangelogTopic(boolean changelog) {
        this.changelog = changelog;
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
        int length = data.length - Long.BYTES - (changelog ? Integer.BYTES : 0);
        long start = bytes.getLong(length);
        Window window = new TimeWindow(start, start + windowSize < 0 ? Long.MAX_VALUE : start + windowSize);
        return new Windowed<>(inner.deserialize(topic, headers, Arrays.copyOf(data, length)), window);
    }
}
