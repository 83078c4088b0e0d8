package io.ottla.actors.controller.state;

import static io.ottla.actors.metadata.ReplicaDefaults.UNSET;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.TopicSettings;
import io.ottla.actors.controller.Controller.NewTopic;
import io.ottla.actors.controller.state.partition.PartitionRules;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.ReplicaDefaults;
import io.ottla.actors.metadata.TopicImage;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The replicas of a new topic, and the minimum in sync that controller and leader derive for it (safety rules S1 and C7). */
class ReplicaDefaultsTest {
    @ParameterizedTest(name = "level {0}, {1} brokers, factor {2} asked for, {3}")
    @CsvSource({
        "6, 1, -1, '', 3, 1, 1",
        "6, 2, -1, '', 3, 2, 1",
        "6, 3, -1, '', 3, 3, 2",
        "6, 5, -1, '', 3, 3, 2",
        "6, 5, 1, '', 1, 1, 1",
        "6, 5, 2, '', 2, 2, 1",
        "6, 5, 5, '', 5, 5, 2",
        "6, 3, -1, default.replication.factor=1, 1, 1, 1",
        "6, 3, -1, min.insync.replicas=1, 3, 3, 1",
        "6, 2, -1, min.insync.replicas=2, 3, 2, 2",
        "5, 3, -1, '', 1, 1, 1",
        "5, 3, 3, '', 3, 3, 1",
        "5, 3, 3, min.insync.replicas=2, 3, 3, 2"
    })
    void aNewTopicGetsWhatWasAskedForOrElseThreeReplicas(
            int level, int brokers, int asked, String setting, int wanted, int placed, int minInSync) {
        BrokerSettings settings =
                BrokerSettings.of(setting.isEmpty() ? Map.of() : Map.of(setting.split("=")[0], setting.split("=")[1]));
        MetadataImage image = Clusters.atLevel(Clusters.of(brokers), level);
        TopicDecisions topics =
                new TopicDecisions(new ControllerDefaults(1, settings.replicationFactor(), 10), new Random(1));

        image = MetadataReplay.replay(
                image,
                topics.create(image, new NewTopic("t", 1, asked, Map.of(), Map.of()))
                        .events());

        TopicImage topic = image.topics().topic("t").orElseThrow();
        assertThat(topic.replicationFactor()).isEqualTo(wanted);
        assertThat(topic.mostReplicas()).isEqualTo(placed);
        int ofController = new PartitionRules(settings.minInSyncReplicas(), false)
                .of(image, "t")
                .minInSync();
        int ofLeader = TopicSettings.minInSyncReplicas(image.config(ConfigResource.topic("t")), settings, image);
        assertThat(ofLeader).isEqualTo(ofController);
        assertThat(topic.partitions().get(0).minInSync(ofLeader)).isEqualTo(minInSync);
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "3, 2", "7, 2"})
    void byDefaultAPartitionWithFollowersTakesWritesWithoutOneReplica(int assigned, int minInSync) {
        assertThat(ReplicaDefaults.minInSync(UNSET, assigned)).isEqualTo(minInSync);
    }
}
