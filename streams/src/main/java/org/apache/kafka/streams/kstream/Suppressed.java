package org.apache.kafka.streams.kstream;

import io.ottla.streams.dsl.options.BufferLimits;
import io.ottla.streams.dsl.options.Suppression;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;

/** Holds back the updates of a table. */
public interface Suppressed<K> extends NamedOperation<Suppressed<K>> {
    /** Emits only the final result of each window. */
    static Suppressed<Windowed<?>> untilWindowCloses(StrictBufferConfig buffer) {
        return new Suppression<>(null, null, (BufferLimits<?>) buffer);
    }
    /** Emits a key's latest update once its first buffered update is this old in stream time. */
    static <K> Suppressed<K> untilTimeLimit(Duration wait, BufferConfig<?> buffer) {
        return new Suppression<>(null, Objects.requireNonNull(wait, "wait cannot be null"), (BufferLimits<?>) buffer);
    }

    @Override
    Suppressed<K> withName(String name);

    /** A buffer that never emits early: it has no bound, or fails when it is full. */
    interface StrictBufferConfig extends BufferConfig<StrictBufferConfig> {}

    /** A buffer that emits its oldest entries when it is full. */
    interface EagerBufferConfig extends BufferConfig<EagerBufferConfig> {}

    /** The bounds and the changelog of the buffer. */
    interface BufferConfig<BC extends BufferConfig<BC>> {
        static StrictBufferConfig unbounded() {
            return new BufferLimits.Strict(Long.MAX_VALUE, Long.MAX_VALUE, Map.of());
        }

        static EagerBufferConfig maxRecords(long limit) {
            return unbounded().emitEarlyWhenFull().withMaxRecords(limit);
        }

        static EagerBufferConfig maxBytes(long limit) {
            return unbounded().emitEarlyWhenFull().withMaxBytes(limit);
        }

        BC withMaxRecords(long limit);

        BC withMaxBytes(long limit);

        BC withLoggingDisabled();

        BC withLoggingEnabled(Map<String, String> config);

        StrictBufferConfig withNoBound();

        StrictBufferConfig shutDownWhenFull();

        EagerBufferConfig emitEarlyWhenFull();
    }
}
