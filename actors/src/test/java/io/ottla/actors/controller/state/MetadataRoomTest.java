package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.actors.controller.Controller.ConfigChange;
import io.ottla.actors.controller.Controller.MorePartitions;
import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.controller.state.upkeep.UpkeepSettings;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.security.UserRules;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.Holder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class MetadataRoomTest {
    private final HeapAccount heap = new HeapAccount(256 << 20);
    private final MetadataRoom room = new MetadataRoom(heap.tally(), 1);
    private final TopicDecisions topics = new TopicDecisions(
            new ControllerDefaults(
                    1, 1, 100_000, PartitionRules.DEFAULT, UpkeepSettings.DEFAULT, room, UserRules.DEFAULT),
            new Random(1));

    @Test
    void oneTeamFillsTheHeapWithPartitionsBeforeTheNodeHasCountedThemAndAnotherStillGetsSome() {
        MetadataImage image = Clusters.of(2);
        int created = 0;
        for (; topics.create(image, topic("alice-" + created)).answer().error() == Errors.NONE; created++) {
            image = MetadataReplay.replay(
                    image, topics.create(image, topic("alice-" + created)).events());
        }

        assertThat(created).isEqualTo(10);
        assertThat(topics.grow(image, new MorePartitions("alice-0", 6_000, List.of()))
                        .answer()
                        .message())
                .contains("heap is short", "partitions of alice*", "OTTLA_HEAP_OPTS");
        assertThat(topics.create(image, new NewTopic("bob", 500, (short) 1, Map.of(), Map.of()))
                        .answer()
                        .error())
                .isEqualTo(Errors.NONE);
        assertThat(topics.create(image, topic("__consumer_offsets")).answer().error())
                .isEqualTo(Errors.NONE);
        assertThat(topics.create(Clusters.of(2), topic("alice-again")).answer().error())
                .as("after a deletion")
                .isEqualTo(Errors.NONE);
    }

    @Test
    void groupsGetSettingsUntilTheHeapIsShortAndMayThenChangeThem() {
        ConfigDecisions configs = new ConfigDecisions(PartitionRules.DEFAULT, room);
        MetadataImage image = Clusters.of(1);
        int group = 1_000;
        for (; configs.alter(image, setting(group, "50000")).answer().error() == Errors.NONE; group++) {
            image = MetadataReplay.replay(
                    image, configs.alter(image, setting(group, "50000")).events());
        }

        assertThat(image.configs()).hasSizeBetween(400, 500);
        assertThat(configs.alter(image, setting(group, "50000")).answer().error())
                .isEqualTo(Errors.POLICY_VIOLATION);
        assertThat(configs.alter(image, setting(1_000, "60000")).events()).hasSize(1);
    }

    @Test
    void ofATopicOnlyLongValuesCount() {
        heap.add(new Holder(HeapShare.SETTINGS, "others"), heap.heapBytes());
        MetadataImage image = Clusters.of(1);
        ConfigResource topic = ConfigResource.topic("orders");

        room.requireSettings(image, topic, Map.of("retention.ms", "1000"));
        assertThatThrownBy(() -> room.requireSettings(image, topic, Map.of("tags", "t".repeat(1_000))))
                .isInstanceOf(CommandRejectedException.class);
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
