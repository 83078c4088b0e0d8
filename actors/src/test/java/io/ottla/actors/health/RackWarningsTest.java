package io.ottla.actors.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.RackSettings;
import io.ottla.actors.health.state.Finding;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class RackWarningsTest {
    private static final BrokerSettings STORE = BrokerSettings.of(Map.of(RackSettings.PATH, "store"));

    private static MetadataImage cluster(int level, Optional<String> rack, String topic) {
        return MetadataReplay.replay(
                MetadataImage.EMPTY,
                List.of(
                        new MetadataEvent.FeatureChanged("ottla.version", level),
                        new MetadataEvent.BrokerRegistered(
                                1,
                                UUID.randomUUID(),
                                "host",
                                9092,
                                rack,
                                NodeAddress.UNKNOWN,
                                new UUID(0, 1),
                                List.of()),
                        new MetadataEvent.TopicCreated(topic, new Uuid(1, 1), 1, List.of(List.of(1)))));
    }

    @Test
    void aPathThatHasNoEffectWithoutRacksIsNamed() {
        assertThat(RackWarnings.of(cluster(6, Optional.empty(), "orders"), STORE))
                .map(Finding::reason)
                .singleElement()
                .asString()
                .contains("topic orders", "node 1 has no rack");
        assertThat(RackWarnings.of(cluster(6, Optional.of("a"), "orders"), STORE))
                .isEmpty();
        assertThat(RackWarnings.of(cluster(6, Optional.empty(), "orders"), BrokerSettings.defaults()))
                .isEmpty();
    }

    @Test
    void theDefaultNeedsLevelSixAndLeavesTheServicesTopicsOut() {
        MetadataImage old = cluster(5, Optional.of("a"), "orders");

        assertThat(RackSettings.usesStore(old, "orders", STORE)).isFalse();
        assertThat(RackSettings.findFault(old, "orders", Map.of(RackSettings.PATH, "store"))
                        .orElseThrow())
                .contains("needs level 6");
        assertThat(RackSettings.usesStore(cluster(6, Optional.of("a"), "_schemas"), "_schemas", STORE))
                .isFalse();
    }
}
