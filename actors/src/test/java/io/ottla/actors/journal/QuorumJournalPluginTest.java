package io.ottla.actors.journal;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.ActorSystem;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.persistence.PersistentRepr;
import akka.persistence.SnapshotMetadata;
import akka.serialization.SerializationExtension;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.singleton.ControllerGuardian;
import io.ottla.actors.controller.singleton.ControllerHost;
import io.ottla.actors.controller.singleton.ListeningBroker;
import io.ottla.actors.controller.singleton.ScriptedProbe;
import io.ottla.actors.controller.state.ControllerDecisions;
import io.ottla.actors.controller.state.ControllerDefaults;
import io.ottla.actors.controller.state.liveness.LivenessTiming;
import io.ottla.actors.journal.state.Payload;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.node.NodeConfig;
import io.ottla.actors.remote.ClusterGate;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The controller over the real journal: what it answered is there after a restart. */
@Tag("nodes")
@Tag("part:cluster")
class QuorumJournalPluginTest {
    private static final ControllerDefaults DEFAULTS = new ControllerDefaults(1, 1, 100);

    @TempDir
    Path folder;

    @Test
    void whatTheControllerAnsweredSurvivesARestart() {
        AtomicLong firstId = new AtomicLong();
        MetadataImage before = inController(controller -> {
            controller.register();
            Controller.TopicsChanged created = controller.create("orders", Map.of("retention.ms", "1000"));
            assertThat(created.results())
                    .extracting(Controller.TopicResult::error)
                    .containsExactly(Errors.NONE);
            firstId.set(controller.allocate().first());
            assertThat(firstId.get()).isGreaterThan(1L << 32);
            return controller.image();
        });

        MetadataImage after = inController(controller -> {
            controller.register();
            assertThat(controller.create("orders", Map.of()).results())
                    .extracting(Controller.TopicResult::error)
                    .containsExactly(Errors.TOPIC_ALREADY_EXISTS);
            assertThat(controller.allocate().first()).isEqualTo(firstId.get() + 1000);
            return controller.image();
        });

        assertThat(after.topics().topic("orders").map(TopicImage::id))
                .isEqualTo(before.topics().topic("orders").map(TopicImage::id))
                .isPresent();
        assertThat(after.config(ConfigResource.topic("orders"))).containsEntry("retention.ms", "1000");
        assertThat(after.controllerEpoch()).isGreaterThan(before.controllerEpoch());
    }

    @Test
    void aControllerThatLostItsSessionTakesOverAgainAndTellsItsBrokers() {
        inController(controller -> {
            ListeningBroker broker = controller.register();
            long epoch = broker.controllerEpoch();
            controller.loseTheSession();

            broker.awaitImage(image -> image.controllerEpoch() > epoch);
            assertThat(controller.create("orders", Map.of()).results())
                    .extracting(Controller.TopicResult::error)
                    .containsExactly(Errors.NONE);
            return broker.image();
        });
    }

    @Test
    void aControllerGoesOnFromItsSnapshot() {
        Config often = ConfigFactory.parseMap(Map.of("ottla.controller.snapshot-every-events", 5));
        MetadataImage before = inController(often, controller -> {
            controller.register();
            for (int i = 0; i < 20; i++) {
                controller.create("orders-" + i, Map.of("retention.ms", "1000"));
            }
            return controller.image();
        });

        MetadataImage after = inController(often, controller -> {
            controller.register();
            return controller.image();
        });

        assertThat(before.topics().size()).isEqualTo(21);
        before.topics()
                .all()
                .forEach(topic -> assertThat(after.topics().topic(topic.name()).map(TopicImage::id))
                        .contains(topic.id()));
        assertThat(after.configs()).isEqualTo(before.configs());
        assertThat(after.sequenceNr()).isGreaterThan(before.sequenceNr());
    }

    @ParameterizedTest(name = "in a snapshot: {0}")
    @ValueSource(booleans = {false, true})
    void aControllerThatFindsANewerLevelEndsItsNode(boolean inSnapshot) throws Exception {
        ActorTestKit kit = ActorTestKit.create("ottla", NodeConfig.of("127.0.0.1", 0, folder, 1));
        try {
            ActorSystem system = kit.system().classicSystem();
            QuorumJournal journal = QuorumJournal.get(system);
            journal.takeOver().toCompletableFuture().join();
            List<Payload> entries = inSnapshot
                    ? List.of(
                            levelEvent(system, 1, 2),
                            snapshot(system, 1, 2),
                            levelEvent(system, 2, 2),
                            snapshot(system, 2, 99))
                    : List.of(levelEvent(system, 1, 99));
            entries.forEach(entry ->
                    journal.write("writer", entry).toCompletableFuture().join());
            CompletableFuture<NewerJournalException> refusal = new CompletableFuture<>();

            kit.spawn(ControllerGuardian.create(
                    new ControllerHost(
                            1,
                            new ClusterGate(),
                            new ScriptedProbe(),
                            () -> LivenessTiming.DEFAULT,
                            Set::of,
                            () -> {},
                            BrokerSettings.defaults()),
                    new ControllerDecisions(DEFAULTS, new Random(1)),
                    refusal::complete));

            assertThat(refusal.get(30, TimeUnit.SECONDS)).hasMessageContaining("level 99");
        } finally {
            kit.shutdownTestKit();
        }
    }

    private static Payload levelEvent(ActorSystem system, long sequenceNr, int level) {
        PersistentRepr event = PersistentRepr.apply(
                new MetadataEvent.ClusterLevelRaised(level),
                sequenceNr,
                "controller",
                "",
                false,
                akka.actor.ActorRef.noSender(),
                "writer");
        byte[] bytes = SerializationExtension.get(system).serialize(event).get();
        return new Payload.Events("controller", sequenceNr, List.of(bytes));
    }

    private static Payload snapshot(ActorSystem system, long sequenceNr, int level) {
        MetadataImage image =
                MetadataReplay.replay(MetadataImage.EMPTY, new MetadataEvent.FeatureChanged("ottla.version", level));
        byte[] bytes = new StateCodec(system).encode(image, new SnapshotMetadata("controller", sequenceNr, 1));
        return new Payload.StateSaved("controller", sequenceNr, 1, bytes);
    }

    private interface Work {
        MetadataImage with(Client client);
    }

    private MetadataImage inController(Work work) {
        return inController(ConfigFactory.empty(), work);
    }

    private MetadataImage inController(Config changed, Work work) {
        ActorTestKit kit = ActorTestKit.create("ottla", changed.withFallback(NodeConfig.of("127.0.0.1", 0, folder, 1)));
        try {
            ActorRef<Controller.Command> guardian = kit.spawn(ControllerGuardian.create(
                    1, new ControllerDecisions(DEFAULTS, new Random(1)), new ScriptedProbe()));
            return work.with(new Client(kit, ListeningBroker.on(kit.system(), 1), guardian));
        } finally {
            kit.shutdownTestKit();
        }
    }

    private record Client(ActorTestKit kit, ListeningBroker broker, ActorRef<Controller.Command> guardian) {
        ListeningBroker register() {
            broker.register(guardian);
            return broker;
        }

        /** Somebody else opens a session of a new epoch. */
        void loseTheSession() {
            QuorumJournal.get(kit.system().classicSystem())
                    .takeOver()
                    .toCompletableFuture()
                    .join();
        }

        Controller.TopicsChanged create(String name, Map<String, String> configs) {
            TestProbe<Controller.TopicsChanged> answer = kit.createTestProbe(Controller.TopicsChanged.class);
            guardian.tell(new Controller.CreateTopics(
                    List.of(new Controller.NewTopic(name, 3, -1, Map.of(), configs)), false, answer.getRef()));
            return answer.receiveMessage();
        }

        Controller.ProducerIdsAllocated allocate() {
            TestProbe<Controller.ProducerIdsAllocated> answer =
                    kit.createTestProbe(Controller.ProducerIdsAllocated.class);
            guardian.tell(new Controller.AllocateProducerIds(1, answer.getRef()));
            return answer.receiveMessage();
        }

        /** The metadata after everything that was answered. */
        MetadataImage image() {
            long sequenceNr = create("last", Map.of()).sequenceNr();
            return broker.awaitImage(image -> image.sequenceNr() >= sequenceNr);
        }
    }
}
