package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.Controller.FeatureMove;
import io.ottla.actors.controller.Controller.FeatureUpdate;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterLevelTest {
    private final MetadataImage three = Clusters.atLevel(Clusters.of(3), 5);

    @Test
    void aNewClusterHasTheNewestLevelFromItsFirstEvent() {
        assertThat(level(elected(MetadataImage.EMPTY))).isEqualTo(6);
    }

    /** A negative level is that of a cluster whose first nodes never all came. */
    @ParameterizedTest
    @CsvSource({"-3,5", "1,5", "2,5", "3,5", "4,5", "5,5", "6,6"})
    void aControllerMigratesAnOldClusterAndRaisesNoOther(int stored, int after) {
        MetadataImage migrated = elected(Clusters.atLevel(three, stored));

        assertThat(Feature.storedLevel(migrated)).isEqualTo(after);
        assertThat(ClusterLevel.atElection(migrated)).isEmpty();
    }

    @Test
    void aClusterThatHasStoredNoLevelMigrates() {
        assertThat(ClusterLevel.atElection(Clusters.of(3))).containsExactly(new MetadataEvent.ClusterLevelRaised(5));
    }

    @Test
    void theLevelIsRaisedOnlyWhenEveryBrokerReadsIt() {
        Map<UUID, Integer> reads = reads(three, 6);
        reads.put(broker(three, 2).incarnation(), 5);

        assertThat(raise(three, 6, reads).answer().message()).contains("Broker 2", "only up to 5", "upgrade it first");

        reads.remove(broker(three, 2).incarnation());
        assertThat(raise(three, 6, reads).answer().message()).contains("Broker 2 does not answer");

        Decision<Controller.Changed> raised = raise(three, 6, reads(three, 6));
        assertThat(raised.answer().error()).isEqualTo(Errors.NONE);
        assertThat(level(MetadataReplay.replay(three, raised.events()))).isEqualTo(6);
    }

    @Test
    void thereIsNoWayBack() {
        MetadataImage raised = MetadataReplay.replay(three, new MetadataEvent.ClusterLevelRaised(6));
        FeatureUpdate back = new FeatureUpdate("ottla.version", 5, FeatureMove.UNSAFE_DOWNGRADE);

        Decision<Controller.Changed> decision = FeatureDecisions.update(raised, List.of(back), reads(raised, 6));

        assertThat(decision.answer().error()).isEqualTo(Errors.INVALID_UPDATE_VERSION);
        assertThat(decision.events()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"5,0", "5,4", "6,5"})
    void aProcessThatCannotReadTheClustersFormsIsRefusedWithTheReason(int level, int reads) {
        ControllerDecisions decisions = new ControllerDecisions(new ControllerDefaults(1, 1, 100), new Random(1));
        MetadataImage image = Clusters.atLevel(three, level);

        assertThat(decisions
                        .decide(image, Clusters.registration(4, UUID.randomUUID(), -1, reads))
                        .events())
                .isEmpty();
        assertThat(decisions
                        .decide(image, Clusters.registration(4, UUID.randomUUID(), -1, level))
                        .events())
                .isNotEmpty();
        assertThat(ClusterLevel.whyNotRegister(image, reads))
                .hasValueSatisfying(why -> assertThat(why).contains("level " + level, "newer version"));
    }

    private static MetadataImage elected(MetadataImage image) {
        return MetadataReplay.replay(image, ClusterLevel.atElection(image));
    }

    private static Decision<Controller.Changed> raise(MetadataImage image, int level, Map<UUID, Integer> reads) {
        return FeatureDecisions.update(
                image, List.of(new FeatureUpdate("ottla.version", level, FeatureMove.UPGRADE)), reads);
    }

    private static int level(MetadataImage image) {
        return Feature.OTTLA_VERSION.level(image);
    }

    private static Map<UUID, Integer> reads(MetadataImage image, int level) {
        Map<UUID, Integer> result = new HashMap<>();
        image.brokers().values().forEach(broker -> result.put(broker.incarnation(), level));
        return result;
    }

    private static BrokerImage broker(MetadataImage image, int id) {
        return image.brokers().values().stream()
                .filter(broker -> broker.id() == id)
                .findFirst()
                .orElseThrow();
    }
}
