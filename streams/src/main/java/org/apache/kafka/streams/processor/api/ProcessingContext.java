package org.apache.kafka.streams.processor.api;

import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.StreamsMetrics;
import org.apache.kafka.streams.processor.Cancellable;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.Punctuator;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.TaskId;

/** A processor's access to its task. */
public interface ProcessingContext {
    Map<String, Object> appConfigs();

    Map<String, Object> appConfigsWithPrefix(String name);

    String applicationId();

    /** Requests a commit and returns before it happens. */
    void commit();

    /** The largest record timestamp that the task has seen. */
    long currentStreamTimeMs();

    long currentSystemTimeMs();

    /** Returns a global store or one that is connected to this processor. */
    @SuppressWarnings("TypeParameterUnusedInFormals") // The published signature.
    <S extends StateStore> S getStateStore(String name);

    Serde<?> keySerde();

    StreamsMetrics metrics();

    Optional<RecordMetadata> recordMetadata();

    /** Calls the punctuator on the task's thread at this interval. Missed intervals cause one call. */
    Cancellable schedule(Duration duration, PunctuationType type, Punctuator punctuator);

    Cancellable schedule(Instant instant, Duration duration, PunctuationType type, Punctuator punctuator);

    File stateDir();

    TaskId taskId();

    Serde<?> valueSerde();
}
