package io.ottla.streams.task;

import java.util.function.Supplier;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.streams.errors.StreamsException;
import org.jspecify.annotations.Nullable;

/** A serializer or deserializer that wraps serdes which may be the application's defaults. */
public interface NeedsDefaults {
    Object bind(BaseContext context);
    /** Returns the given (de)serializer ready for use, or the fallback if none is given. */
    @SuppressWarnings("unchecked") // The caller names the kind of serializer or deserializer that it was given.
    static <T> T resolve(@Nullable Object given, BaseContext context, Supplier<?> fallback, Class<? super T> type) {
        try {
            return (T) type.cast(
                    given instanceof NeedsDefaults wrapper
                            ? wrapper.bind(context)
                            : given == null ? fallback.get() : given);
        } catch (ConfigException e) {
            throw new StreamsException("Task " + context.taskId() + " lacks a serde: " + e.getMessage(), e);
        }
    }
}
