package io.ottla.serdes;

import io.ottla.schemas.SchemaLanguage;
import io.ottla.serdes.registry.RegistryException;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** The life cycle that all serializers and deserializers share. Thread-safe once configured. */
public abstract class RegistryCodec {
    private final SchemaLanguage language;
    private @Nullable SerdeContext context;

    RegistryCodec(SchemaLanguage language) {
        this.language = language;
    }

    /** Applies the settings that {@link SerdeSettings} describes. */
    public void configure(Map<String, ?> given, boolean isKey) {
        context = new SerdeContext(new SerdeSettings(given, isKey), language);
    }

    /** Closes the registry client. */
    public void close() {
        if (context != null) {
            context.registry().close();
        }
    }

    /** The state that {@link #configure} has built. */
    protected final SerdeContext context() {
        return Objects.requireNonNull(context, "not configured");
    }

    /** An outage is retriable and no {@code SerializationException}, so that handlers do not take it for a bad record. */
    static KafkaException forCaller(KafkaException failure) {
        return failure instanceof RegistryException refusal && refusal.isOutage()
                ? new TimeoutException(refusal.getMessage(), refusal)
                : failure;
    }
}
