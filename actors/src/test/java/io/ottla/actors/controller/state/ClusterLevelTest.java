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
    /** What a process of the first release says: nothing. */
    private static final int FIRST_RELEASE = 0;

    private final MetadataImage three = Clusters.of(3);

    @Test
    void aClusterOfTheFirstReleaseHasTheFirstLevel() {
        assertThat(level(three)).isEqualTo(1);
    }

    @Test
    void aClusterThatOneNodeBeginsHasTheNewestLevelFromItsFirstEvent() {
        assertThat(level(MetadataReplay.replay(MetadataImage.EMPTY, ClusterLevel.begin(1))))
                .isEqualTo(6);
    }

    @ParameterizedTest
    @CsvSource({"5,5", "4,4", "3,3", "2,2", "0,1", "6,5"})
    void aNewClusterTakesTheHighestLevelThatAllItsFirstNodesReadBeforeAnyServes(int secondReads, int level) {
        NewCluster cluster = new NewCluster();
        cluster.registerAndAskToServe(1, 5);
        cluster.registerAndAskToServe(2, secondReads);
        assertThat(cluster.image.brokers().values()).hasSize(2).allMatch(BrokerImage::fenced);

        cluster.registerAndAskToServe(3, 5);

        assertThat(level(cluster.image)).isEqualTo(level);
        assertThat(cluster.image.liveBroker(3)).isPresent();
    }

    @Test
    void aFirstNodeThatDoesNotComeIsNotAwaitedForEver() {
        NewCluster cluster = new NewCluster();
        cluster.registerAndAskToServe(1, 3);
        cluster.registerAndAskToServe(2, 3);

        cluster.decide(new Controller.Tend(0, Map.of()));
        cluster.decide(new Controller.Tend(FirstLevel.PATIENCE_MS - 1, Map.of()));
        assertThat(ClusterLevel.undecided(cluster.image)).isTrue();
        cluster.decide(new Controller.Tend(FirstLevel.PATIENCE_MS, Map.of()));

        assertThat(level(cluster.image)).isEqualTo(3);
    }

    @Test
    void theNextControllerLearnsTheLevelsFromHeartbeats() {
        NewCluster cluster = new NewCluster();
        cluster.image = MetadataReplay.replay(three, ClusterLevel.begin(3));

        cluster.decide(new Controller.Tend(0, reads(three, 2)));

        assertThat(level(cluster.image)).isEqualTo(2);
    }

    @Test
    void aClusterAtLevelTwoIsRaisedOnlyWhenEveryBrokerReadsLevelThree() {
        MetadataImage second = Clusters.atLevel(three, 2);
        Map<UUID, Integer> reads = reads(second, 3);
        reads.put(broker(second, 2).incarnation(), 2);
        assertThat(raise(second, 3, reads).answer().message()).contains("Broker 2", "only up to 2");

        MetadataImage raised =
                MetadataReplay.replay(second, raise(second, 3, reads(second, 3)).events());

        assertThat(ClusterLevel.whyNotRegister(raised, 2).orElseThrow()).contains("level 3");
    }

    @Test
    void theLevelIsRaisedOnlyWhenEveryBrokerReadsIt() {
        Map<UUID, Integer> reads = reads(three, 2);
        reads.put(broker(three, 2).incarnation(), FIRST_RELEASE);
        assertThat(raise(three, 2, reads).answer().message()).contains("Broker 2", "upgrade it first");
        reads.remove(broker(three, 2).incarnation());
        assertThat(raise(three, 2, reads).answer().message()).contains("Broker 2 does not answer");

        Decision<Controller.Changed> raised = raise(three, 2, reads(three, 2));

        assertThat(raised.answer().error()).isEqualTo(Errors.NONE);
        assertThat(level(MetadataReplay.replay(three, raised.events()))).isEqualTo(2);
    }

    @Test
    void thereIsNoWayBack() {
        MetadataImage raised = MetadataReplay.replay(three, new MetadataEvent.ClusterLevelRaised(2));
        FeatureUpdate back = new FeatureUpdate("ottla.version", 1, FeatureMove.UNSAFE_DOWNGRADE);

        Decision<Controller.Changed> decision = FeatureDecisions.update(raised, List.of(back), reads(raised, 2));

        assertThat(decision.answer().error()).isEqualTo(Errors.INVALID_UPDATE_VERSION);
        assertThat(decision.events()).isEmpty();
    }

    @Test
    void aProcessThatCannotReadTheClustersFormsIsRefusedWithTheReason() {
        ControllerDecisions decisions = new ControllerDecisions(new ControllerDefaults(1, 1, 100), new Random(1));
        MetadataImage raised = MetadataReplay.replay(three, new MetadataEvent.ClusterLevelRaised(2));
        Controller.RegisterBroker older = Clusters.registration(4, UUID.randomUUID(), -1, FIRST_RELEASE);

        assertThat(decisions.decide(raised, older).events()).isEmpty();
        assertThat(decisions.decide(three, older).events()).isNotEmpty();
        assertThat(ClusterLevel.whyNotRegister(raised, FIRST_RELEASE))
                .hasValueSatisfying(why -> assertThat(why).contains("level 2", "newer version"));
    }

    /** A cluster that three nodes begin. */
    private static final class NewCluster {
        final ControllerDecisions decisions =
                new ControllerDecisions(new ControllerDefaults(1, 1, 100), new Random(1), 3);
        MetadataImage image = MetadataReplay.replay(MetadataImage.EMPTY, decisions.begin());

        void registerAndAskToServe(int id, int reads) {
            UUID incarnation = UUID.randomUUID();
            decide(Clusters.registration(id, incarnation, -1, reads));
            decide(new Controller.BrokerReady(id, incarnation));
        }

        void decide(Controller.Command command) {
            image = MetadataReplay.replay(
                    image, decisions.decide(image, command).events());
        }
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
