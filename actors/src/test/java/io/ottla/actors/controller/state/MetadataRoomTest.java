package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.controller.Controller.ConfigChange;
import io.ottla.actors.controller.Controller.MorePartitions;
import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.upkeep.UpkeepSettings;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class MetadataRoomTest {
    private static final MetadataRoom ROOM = new MetadataRoom(12 << 20);

    @Test
    void brokersGetNoMoreReplicasThanTheHeapServes() {
        TopicDecisions topics = new TopicDecisions(
                new ControllerDefaults(1, 1, 10_000, PartitionRules.DEFAULT, UpkeepSettings.DEFAULT, ROOM),
                new Random(1));
        MetadataImage image = Clusters.with(Clusters.of(2), "orders", 2, List.of(List.of(1, 2)));

        assertThat(topics.grow(image, new MorePartitions("orders", 512, List.of()))
                        .answer()
                        .error())
                .isEqualTo(Errors.NONE);
        assertThat(topics.grow(image, new MorePartitions("orders", 513, List.of()))
                        .answer()
                        .message())
                .contains("more than 512 replicas each");
        assertThat(topics.create(image, topic("wide")).answer().error()).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(topics.create(image, topic("__consumer_offsets")).answer().error())
                .isEqualTo(Errors.NONE);
    }

    @Test
    void groupsGetSettingsUntilTheyFillTheirShareAndMayThenChangeThem() {
        ConfigDecisions configs = new ConfigDecisions(PartitionRules.DEFAULT, ROOM);
        MetadataImage image = Clusters.of(1);
        for (int group = 10; group < 29; group++) {
            image = MetadataReplay.replay(
                    image, configs.alter(image, setting(group, "50000")).events());
        }

        assertThat(image.configs()).hasSize(19);
        assertThat(configs.alter(image, setting(29, "50000")).answer().error()).isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(configs.alter(image, setting(10, "60000")).events()).hasSize(1);
    }

    @Test
    void longValuesCountForGroupsAndForTopics() {
        Map<String, String> tags = Map.of("streams.rack.aware.assignment.tags", "t".repeat(30_000));
        for (ConfigResource.Type type : List.of(ConfigResource.Type.GROUP, ConfigResource.Type.TOPIC)) {
            MetadataImage image = Clusters.of(1);
            for (int number = 0; number < 6; number++) {
                ConfigResource resource = new ConfigResource(type, "n" + number);
                ROOM.requireSettings(image, resource, tags);
                image = MetadataReplay.replay(
                        image,
                        new MetadataEvent.ConfigChanged(
                                resource, "long", tags.values().stream().findAny()));
            }
            MetadataImage full = image;

            assertThatThrownBy(() -> ROOM.requireSettings(full, new ConfigResource(type, "another"), tags))
                    .isInstanceOf(CommandRejectedException.class);
            ROOM.requireSettings(full, new ConfigResource(type, "short"), Map.of("retention.ms", "1000"));
        }
    }

    private static NewTopic topic(String name) {
        return new NewTopic(name, 3_000, (short) 1, Map.of(), Map.of());
    }

    private static ConfigChange setting(int group, String value) {
        return new ConfigChange(
                new ConfigResource(
                        ConfigResource.Type.GROUP, String.valueOf(group).repeat(5_000)),
                Map.of("consumer.session.timeout.ms", Optional.of(value)));
    }
}
