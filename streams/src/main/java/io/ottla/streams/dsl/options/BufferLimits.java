package io.ottla.streams.dsl.options;

import java.util.Map;
import org.apache.kafka.streams.kstream.Suppressed;
import org.jspecify.annotations.Nullable;

/** The bounds of a suppression buffer. A null log configuration disables its changelog. */
public interface BufferLimits<B extends Suppressed.BufferConfig<B>> extends Suppressed.BufferConfig<B> {
    long records();

    long bytes();

    @Nullable
    Map<String, String> log();

    @SuppressWarnings("unchecked") // Each subclass is its own type argument.
    private B with(long records, long bytes, @Nullable Map<String, String> log) {
        Object copy = this instanceof Strict ? new Strict(records, bytes, log) : new Eager(records, bytes, log);
        return (B) copy;
    }

    @Override
    default B withMaxRecords(long limit) {
        return with(limit, bytes(), log());
    }

    @Override
    default B withMaxBytes(long limit) {
        return with(records(), limit, log());
    }

    @Override
    default B withLoggingDisabled() {
        return with(records(), bytes(), null);
    }

    @Override
    default B withLoggingEnabled(@Nullable Map<String, String> config) {
        return with(records(), bytes(), config);
    }

    @Override
    default Strict withNoBound() {
        return new Strict(Long.MAX_VALUE, Long.MAX_VALUE, log());
    }

    @Override
    default Strict shutDownWhenFull() {
        return new Strict(records(), bytes(), log());
    }

    @Override
    default Eager emitEarlyWhenFull() {
        return new Eager(records(), bytes(), log());
    }

    record Strict(long records, long bytes, @Nullable Map<String, String> log)
            implements BufferLimits<Suppressed.StrictBufferConfig>, Suppressed.StrictBufferConfig {}

    record Eager(long records, long bytes, @Nullable Map<String, String> log)
            implements BufferLimits<Suppressed.EagerBufferConfig>, Suppressed.EagerBufferConfig {}
}
