package io.ottla.protocol.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.TierSettings;
import io.ottla.actors.config.alter.AlterationResult;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Test;

class ConfigDecisionTest {
    private static final BrokerSettings BROKER =
            BrokerSettings.of(Map.of(TierSettings.SYSTEM_ENABLE, "true", TierSettings.URL, "file:///store"));

    @Test
    void aValueThatThisBrokerBelievesToBeSetStillGoesToTheController() {
        String throttle = "ottla.move.bytes.per.second";
        MetadataImage image = MetadataReplay.replay(
                MetadataImage.EMPTY,
                new MetadataEvent.ConfigChanged(
                        ConfigNames.stored(new ConfigResource(ConfigResource.Type.BROKER, "")),
                        throttle,
                        Optional.of("1024")));
        ConfigAsked.Change again = new ConfigAsked.Change(throttle, AlterConfigOp.OpType.SET.id(), "1024");
        ConfigAsked.Change absent = new ConfigAsked.Change("log.retention.ms", AlterConfigOp.OpType.DELETE.id(), "");

        assertThat(ConfigDecision.change(
                        new ConfigAsked(ConfigResource.Type.BROKER.id(), "", List.of(again, absent)), image, BROKER))
                .isEqualTo(new AlterationResult.Accepted(
                        Map.of(throttle, Optional.of("1024"), "log.retention.ms", Optional.empty())));
        assertThat(ConfigDecision.replace(
                        new ConfigAsked(ConfigResource.Type.BROKER.id(), "", List.of(again)), image, BROKER))
                .isEqualTo(new AlterationResult.Accepted(Map.of(throttle, Optional.of("1024"))));
    }
}
