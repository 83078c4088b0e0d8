package org.apache.kafka.streams.processor;

import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.StreamsMetrics;

/** A processor's access to its task and its children. */
public interface ProcessorContext {
    Map<String, Object> appConfigs();

    Map<String, Object> appConfigsWithPrefix(String name);

    String applicationId();

    void commit();

    long currentStreamTimeMs();

    long currentSystemTimeMs();

    <K, V> void forward(K key, V value);

    <K, V> void forward(K key, V value, To to);

    @SuppressWarnings("TypeParameterUnusedInFormals") // The published signature.
    <S extends StateStore> S getStateStore(String name);

    Headers headers();

    Serde<?> keySerde();

    StreamsMetrics metrics();

    long offset();

    int partition();

    void register(StateStore store, StateRestoreCallback callback);

    Cancellable schedule(Duration duration, PunctuationType type, Punctuator punctuator);

    Cancellable schedule(Instant instant, Duration duration, PunctuationType type, Punctuator punctuator);

    File stateDir();

    TaskId taskId();

    long timestamp();

    String topic();

    Serde<?> valueSerde();
}
