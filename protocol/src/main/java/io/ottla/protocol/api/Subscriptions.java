package io.ottla.protocol.api;

import io.ottla.actors.config.ClientMetricsSettings;
import io.ottla.actors.config.ClientMetricsSettings.Wish;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;

/** The cluster's subscriptions to client metrics. It looks through all settings only when the metadata has changed. Thread-safe. */
public final class Subscriptions {
    /** A node advertises these only while a subscription exists. */
    static final Set<ApiKeys> APIS = Set.of(ApiKeys.GET_TELEMETRY_SUBSCRIPTIONS, ApiKeys.PUSH_TELEMETRY);

    private volatile Found found = new Found(-1, List.of());

    private record Found(long sequenceNr, List<Wish> all) {}

    /** Those of this metadata. */
    public List<Wish> in(MetadataImage image) {
        Found last = found;
        if (last.sequenceNr() != image.sequenceNr()) {
            last = new Found(
                    image.sequenceNr(),
                    image.configs().entrySet().stream()
                            .filter(entry -> entry.getKey().type() == ConfigResource.Type.CLIENT_METRICS
                                    && !entry.getValue().isEmpty())
                            .map(entry -> ClientMetricsSettings.read(entry.getValue()))
                            .toList());
            found = last;
        }
        return last.all();
    }
}
