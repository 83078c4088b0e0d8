package io.ottla.actors.config;

import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataCache;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What is read from one group's settings, kept until they or the broker's change. Thread-safe.
 *
 * @param <T> the values that are read
 */
public final class SettingsOfGroup<T> implements Supplier<T> {
    private final ConfigResource resource;
    private final Supplier<BrokerSettings> broker;
    private final MetadataCache metadata;
    private final BiFunction<BrokerSettings, Map<String, String>, T> read;
    private volatile @Nullable Known<T> known;

    private record Known<T>(BrokerSettings broker, Map<String, String> overrides, T values) {}

    /** The settings of a group, which need not exist. {@code read} gets the broker's settings and the group's overrides. */
    public SettingsOfGroup(
            String groupId,
            Supplier<BrokerSettings> broker,
            MetadataCache metadata,
            BiFunction<BrokerSettings, Map<String, String>, T> read) {
        this.resource = new ConfigResource(ConfigResource.Type.GROUP, groupId);
        this.broker = broker;
        this.metadata = metadata;
        this.read = read;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // settings are replaced when they change
    public T get() {
        BrokerSettings now = broker.get();
        Map<String, String> overrides = metadata.image().config(resource);
        Known<T> current = known;
        if (current == null || current.broker() != now || current.overrides() != overrides) {
            current = new Known<>(now, overrides, read.apply(now, overrides));
            known = current;
        }
        return current.values();
    }
}
