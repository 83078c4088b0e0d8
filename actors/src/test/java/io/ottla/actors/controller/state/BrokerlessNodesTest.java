package io.ottla.actors.controller.state;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.Controller.BrokerRegistration;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEventsCodec;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataImageCodec;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.SecretReplacement;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** Safety rule M14, as far as the controller decides it. Brokers 1 and 2 serve; node 3 has no broker. */
class BrokerlessNodesTest {
    private static final UUID PROCESS = new UUID(3, 3);

    private final ControllerDecisions decisions =
            new ControllerDecisions(new ControllerDefaults(1, 1, 100), new Random(1));
    private MetadataImage image = Clusters.of(2);

    @Test
    void itServesAndIsFencedButIsNeverABroker() {
        serve();
        assertThat(image.liveNode(3)).isPresent();
        assertThat(image.nodes()).containsOnlyKeys(1, 2, 3);
        assertThat(image.brokers()).containsOnlyKeys(1, 2);

        decide(new Controller.FenceBroker(3, PROCESS, "it is silent"));
        assertThat(image.node(3).orElseThrow().fenced()).isTrue();

        decide(new Controller.UnregisterBroker(
                3, TestInbox.<Controller.Changed>create().getRef()));
        assertThat(image.nodes()).containsOnlyKeys(1, 2);
    }

    @Test
    void itGetsNoReplica() {
        serve();

        assertThat(create(new Controller.NewTopic("t", 1, 3, Map.of(), Map.of())))
                .isEqualTo(Errors.INVALID_REPLICATION_FACTOR);
        assertThat(create(new Controller.NewTopic("t", -1, -1, Map.of(0, List.of(1, 3)), Map.of())))
                .isEqualTo(Errors.INVALID_REPLICA_ASSIGNMENT);
    }

    @Test
    void itCannotTakeTheIdOfABrokerNorOfOneThatLeftReplicas() {
        image = Clusters.fenced(Clusters.with(image, "t", 2, List.of(List.of(1, 2))), 2);
        assertThat(register(2, PROCESS).message()).contains("node 2 is a broker");

        image = MetadataReplay.replay(image, new MetadataEvent.BrokerUnregistered(2));
        assertThat(register(2, PROCESS).message()).contains("replicas are still assigned");
        assertThat(image.brokerless()).isEmpty();
    }

    @Test
    void itsIdIsTakenWhileItServesAndMayBecomeABrokersAfterwards() {
        serve();
        assertThat(register(3, UUID.randomUUID()).error()).isEqualTo(Errors.DUPLICATE_BROKER_REGISTRATION);
        decide(Clusters.registration(3, UUID.randomUUID(), -1));
        assertThat(image.brokers()).containsOnlyKeys(1, 2);

        decide(new Controller.FenceBroker(3, PROCESS, "it has shut down"));
        decide(Clusters.registration(3, UUID.randomUUID(), -1));

        assertThat(image.brokers()).containsOnlyKeys(1, 2, 3);
        assertThat(image.brokerless()).isEmpty();
    }

    @Test
    void aHigherLevelAndANewSecretWaitForIt() {
        serve();
        Map<UUID, Integer> reads = Map.of(
                image.brokers().get(1).incarnation(), 6, image.brokers().get(2).incarnation(), 6, PROCESS, 5);
        assertThat(ClusterLevel.whyNot(image, 6, reads).orElseThrow()).contains(" 3 runs a version");

        image = MetadataReplay.replay(image, SecretReplacement.of(image).begin("next"));
        assertThat(SecretReplacement.of(image).awaited()).containsExactly(1, 2, 3);
    }

    @Test
    void itsEventAndTheImageAreReadBack() {
        List<MetadataEvent> events =
                List.of(new MetadataEvent.BrokerlessRegistered(Clusters.registered(3), List.of("http")));
        image = MetadataReplay.replay(image, events);

        assertThat(MetadataEventsCodec.decode(MetadataEventsCodec.encode(events)))
                .isEqualTo(events);
        assertThat(MetadataImageCodec.decode(MetadataImageCodec.encode(image)).brokerless())
                .isEqualTo(image.brokerless())
                .containsOnlyKeys(3);
    }

    private void serve() {
        assertThat(register(3, PROCESS).error()).isEqualTo(Errors.NONE);
        decide(new Controller.BrokerReady(3, PROCESS));
    }

    private Errors create(Controller.NewTopic topic) {
        TestInbox<Controller.TopicsChanged> answers = TestInbox.create();
        decide(new Controller.CreateTopics(List.of(topic), false, answers.getRef()));
        return answers.receiveMessage().results().get(0).error();
    }

    private BrokerRegistration register(int id, UUID process) {
        TestInbox<BrokerRegistration> answers = TestInbox.create();
        decide(new Controller.RegisterBroker(
                id,
                process,
                "host-" + process,
                9092,
                Optional.empty(),
                new NodeAddress("host-" + process, 2551),
                process,
                List.of(),
                -1,
                0,
                6,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(List.of("http")),
                answers.getRef()));
        return answers.receiveMessage();
    }

    private void decide(Controller.Command command) {
        EventsAndReply verdict = decisions.decide(image, command);
        image = MetadataReplay.replay(image, verdict.events());
        verdict.reply().accept(image.sequenceNr());
    }
}
