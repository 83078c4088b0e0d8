package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller.ConfigChange;
import io.ottla.actors.controller.Controller.ConfigResult;
import io.ottla.actors.metadata.ClusterMark;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.SecretReplacement;
import io.ottla.actors.mirror.LinkSecrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.protocol.Errors;

/** Decides when a {@link SecretReplacement} begins and takes its steps. */
final class SecretDecisions {
    private SecretDecisions() {}

    /** Decides the request for a replacement, a node's confirmation, or a {@link ClusterMark}. */
    static Decision<ConfigResult> alter(MetadataImage image, ConfigChange change) {
        SecretReplacement replacement = SecretReplacement.of(image);
        Optional<String> secret = change.values().getOrDefault(SecretReplacement.REPLACE, Optional.empty());
        List<MetadataEvent> events =
                new ArrayList<>(secret.map(replacement::begin).orElseGet(() -> replacement.confirm(change.values())));
        events.addAll(ClusterMark.events(image, change.values()));
        events.addAll(advance(MetadataReplay.replay(image, events)));
        return new Decision<>(events, new ConfigResult(change.resource(), Errors.NONE, ""));
    }

    /** The next step, if it is due. It also becomes due when the last awaited node is unregistered. */
    static List<MetadataEvent> advance(MetadataImage image) {
        SecretReplacement replacement = SecretReplacement.of(image);
        List<MetadataEvent> events = new ArrayList<>(replacement.advance());
        if (replacement.phase() == SecretReplacement.Phase.ANNOUNCED) {
            events.addAll(LinkSecrets.reencrypt(image, List.copyOf(events)));
        }
        return events;
    }
}
