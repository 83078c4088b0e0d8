package io.ottla.protocol.api;

import io.ottla.actors.metadata.MetadataImage;
import io.ottla.limits.conventions.ContractSettings;
import io.ottla.limits.level.Capability;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.internals.Topic;

/** Which topics may have a data contract. */
public final class ContractRules {
    private ContractRules() {}

    /** Why a topic cannot get these settings; empty if it can. */
    public static Optional<String> findFault(MetadataImage image, String topic, Map<String, String> overrides) {
        if ((ContractSettings.versions(overrides) > 0 || ContractSettings.isTrue(overrides, ContractSettings.FORMATS))
                && !image.allows(Capability.STRICTER_CONTRACTS)) {
            return Optional.of(ContractSettings.VERSIONS + " and " + ContractSettings.FORMATS + " need level "
                    + Capability.STRICTER_CONTRACTS.level()
                    + " of ottla.version: upgrade every node, then run 'ottla cluster level --raise'.");
        }
        if (!ContractSettings.isOn(overrides)) {
            return Optional.empty();
        }
        if (Topic.isInternal(topic) || topic.equals("_schemas") || topic.matches("_ottla[_-].*")) {
            return Optional.of("Topic '" + topic + "' is internal and cannot have a data contract.");
        }
        return Optional.empty();
    }
}
