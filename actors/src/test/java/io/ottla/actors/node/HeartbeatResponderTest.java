package io.ottla.actors.node;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.BehaviorTestKit;
import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import io.ottla.actors.controller.BrokerLink.Addressee;
import io.ottla.actors.controller.BrokerLink.Heartbeat;
import io.ottla.actors.controller.BrokerLink.HeartbeatAnswer;
import io.ottla.actors.controller.BrokerLink.ToNode;
import io.ottla.actors.controller.singleton.ScriptedProbe;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.remote.ClusterGate;
import io.ottla.actors.time.ClusterClock;
import io.ottla.actors.time.Uptime;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class HeartbeatResponderTest {
    private static final NodeIdentity IDENTITY = new NodeIdentity(
            1,
            "cluster",
            UUID.randomUUID(),
            "h",
            1,
            Optional.empty(),
            new UUID(0, 0),
            List.of(),
            -1,
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    private final ControllerContact contact = contactOf(IDENTITY);
    private final TestInbox<HeartbeatAnswer> answers = TestInbox.create();
    private final List<NodeActor.Command> heard = new ArrayList<>();
    private final BehaviorTestKit<ToNode> responder = BehaviorTestKit.create(HeartbeatResponder.create(
            IDENTITY, contact, new MetadataCache(), new ScriptedProbe(), ActorRef::tell, heard::add));

    @Test
    void aNodeThatIsWellAnswersHeartbeats() {
        responder.run(heartbeat());

        answers.expectMessage(new HeartbeatAnswer(
                1,
                IDENTITY.incarnation(),
                0,
                false,
                Feature.OTTLA_VERSION.max(),
                heartbeat().to(),
                List.of(),
                Optional.empty(),
                Optional.of(7L)));
        assertThat(heard).hasSize(1);
    }

    @Test
    void aNodeThatHasLostAPartAnswersNoneAsIfItWereWell() {
        contact.silence();

        responder.run(heartbeat());

        assertThat(answers.hasMessages()).isFalse();
        assertThat(heard).isEmpty();
    }

    @Test
    void anotherClustersControllerGetsNoAnswerAndItsHigherEpochIsNotKept() {
        responder.run(heartbeat(99, Optional.of("other"), 3, UUID.randomUUID()));
        assertThat(answers.hasMessages()).isFalse();
        assertThat(heard).isEmpty();

        responder.run(heartbeat());
        assertThat(answers.hasMessages()).isTrue();
    }

    @Test
    void aHeartbeatWithoutAnAddresseeIsNotAnswered() {
        responder.run(heartbeat(5, Optional.empty(), 1, IDENTITY.incarnation()));

        assertThat(answers.hasMessages()).isFalse();
    }

    @Test
    void aHeartbeatForAnotherBrokerIsAnsweredWithWhoWasAsked() {
        Heartbeat forAnother = heartbeat(5, Optional.of("cluster"), 2, UUID.randomUUID());

        responder.run(forAnother);

        assertThat(answers.receiveMessage().asked()).isEqualTo(forAnother.to());
        assertThat(heard).isEmpty();
    }

    static ControllerContact contactOf(NodeIdentity identity) {
        ClusterGate gate = new ClusterGate();
        gate.belongTo(identity.clusterId());
        return new ControllerContact(
                identity.incarnation(),
                gate,
                epoch -> false,
                new ClusterClock(Clock.fixed(Instant.ofEpochMilli(7), ZoneOffset.UTC), Uptime::ms));
    }

    private Heartbeat heartbeat() {
        return heartbeat(5, Optional.of("cluster"), 1, IDENTITY.incarnation());
    }

    private Heartbeat heartbeat(long epoch, Optional<String> cluster, int broker, UUID incarnation) {
        Optional<Addressee> to = cluster.map(id -> new Addressee(id, broker, incarnation));
        return new Heartbeat(epoch, 2, incarnation, 1, false, 0, to, Optional.empty(), List.of(), answers.getRef());
    }
}
