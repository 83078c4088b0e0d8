package io.ottla.actors.config;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataCache;
import java.util.Map;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A topic's current {@code max.message.bytes}, for long-lived writers. Thread-safe. */
public final class TopicBatchLimit implements IntSupplier {
    private final ConfigResource topic;
    private final Supplier<BrokerSettings> broker;
    private final MetadataCache metadata;
    private volatile @Nullable Known known;

    private record Known(Map<String, String> overrides, BrokerSettings broker, int bytes) {}

    /** The limit of the topic of this name, which need not exist yet. */
    public TopicBatchLimit(String topic, Supplier<BrokerSettings> broker, MetadataCache metadata) {
        this.topic = ConfigResource.topic(topic);
        this.broker = broker;
        this.metadata = metadata;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // settings are replaced when they change
    public int getAsInt() {
        BrokerSettings settings = broker.get();
        Map<String, String> overrides = metadata.image().config(topic);
        Known current = known;
        if (current == null || current.broker() != settings || current.overrides() != overrides) {
            int bytes = TopicSettings.toLogConfig(overrides, settings).maxMessageBytes();
            current = new Known(overrides, settings, bytes);
            known = current;
        }
        return current.bytes();
    }
}
