package io.ottla.actors.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller.ConfigChange;
import io.ottla.actors.controller.state.ConfigDecisions;
import io.ottla.actors.controller.state.partition.PartitionRules;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class NodeSecretTest {
    private final List<MetadataEvent> drawn = NodeSecret.atElection(MetadataImage.EMPTY, false, new Random(1));
    private final MetadataImage image = MetadataReplay.replay(MetadataImage.EMPTY, drawn);

    @Test
    void isDrawnOnceAndKeptInSnapshots() {
        assertThat(NodeSecret.of(MetadataImage.EMPTY)).isEmpty();
        assertThat(NodeSecret.of(image).orElseThrow()).hasSize(32);
        assertThat(NodeSecret.atElection(image, false, new Random(2))).isEmpty();

        MetadataImage stored = MetadataImageCodec.decode(MetadataImageCodec.encode(image));

        assertThat(NodeSecret.of(stored).orElseThrow())
                .isEqualTo(NodeSecret.of(image).orElseThrow());
    }

    /** What hides it from clients: there is no such topic, and there cannot be one. */
    @Test
    void isNotASettingThatAClientCouldReach() {
        ConfigResource place = ((MetadataEvent.ConfigChanged) drawn.get(0)).resource();

        assertThat(place.type()).isEqualTo(ConfigResource.Type.TOPIC);
        assertThat(Topic.isValid(place.name())).isFalse();
        assertThat(new ConfigDecisions(PartitionRules.DEFAULT)
                        .alter(image, new ConfigChange(place, Map.of("secret", Optional.of("known"))))
                        .answer()
                        .error())
                .isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void isReplacedWheneverNodesSwitchToTls() {
        MetadataImage secured = elect(image, true);
        MetadataImage securedAgain = elect(elect(secured, false), true);

        assertThat(NodeSecret.of(secured).orElseThrow())
                .isNotEqualTo(NodeSecret.of(image).orElseThrow())
                .isNotEqualTo(NodeSecret.of(securedAgain).orElseThrow())
                .isEqualTo(NodeSecret.of(elect(secured, true)).orElseThrow());
    }

    private static MetadataImage elect(MetadataImage before, boolean tls) {
        return MetadataReplay.replay(before, NodeSecret.atElection(before, tls, new SecureRandom()));
    }
}
