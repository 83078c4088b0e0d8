package io.ottla.actors.controller.singleton;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.PoisonPill;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.DispatcherSelector;
import akka.serialization.SerializationExtension;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.BrokerLink.Content;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.client.ControllerClient;
import io.ottla.actors.controller.state.ControllerDecisions;
import io.ottla.actors.controller.state.ControllerDefaults;
import io.ottla.actors.controller.state.liveness.LivenessTiming;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.node.NodeConfig;
import io.ottla.actors.remote.ClusterGate;
import io.ottla.actors.remote.NodeActors;
import io.ottla.actors.remote.NodeAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A controller with brokers and clients on other nodes: actor systems of their own, over real connections. */
@Tag("system")
@Tag("part:cluster")
class ControllerOverNodesTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    @TempDir
    Path folder;

    private final ScriptedProbe probe = new ScriptedProbe();
    private final AtomicReference<LivenessTiming> timing = new AtomicReference<>(LivenessTiming.DEFAULT);
    private final AtomicReference<Set<NodeAddress>> downed = new AtomicReference<>(Set.of());
    private final Random random = new Random(1);
    private final CompletableFuture<Boolean> gaveWay = new CompletableFuture<>();
    private volatile boolean decisionsHang;
    private ActorTestKit first;
    private ActorTestKit second;
    private ActorRef<Controller.Command> guardian;
    private ActorRef<Controller.Command> fromSecond;
    private ListeningBroker broker1;
    private ListeningBroker broker2;

    @BeforeEach
    void start() {
        first = node("first");
        second = node("second");
        guardian = spawnController("controller");
        ActorRefResolver here = ActorRefResolver.get(first.system());
        fromSecond = ActorRefResolver.get(second.system()).resolveActorRef(here.toSerializationFormat(guardian));
        broker1 = ListeningBroker.on(first.system(), 1);
        broker2 = ListeningBroker.on(second.system(), 2);
        broker1.register(guardian);
        broker2.register(fromSecond);
    }

    private ActorRef<Controller.Command> spawnController(String name) {
        ClusterGate gate = new ClusterGate();
        gate.belongTo("cluster");
        return first.spawn(
                ControllerGuardian.create(
                        new ControllerHost(
                                1,
                                gate,
                                probe,
                                timing::get,
                                downed::get,
                                () -> gaveWay.complete(true),
                                BrokerSettings.defaults()),
                        new ControllerDecisions(new ControllerDefaults(1, 1, 20_000), this::draw),
                        newer -> {}),
                name);
    }

    private long draw() {
        if (decisionsHang) {
            gaveWay.orTimeout(60, TimeUnit.SECONDS).join();
        }
        return random.nextLong();
    }

    private ActorTestKit node(String name) {
        return ActorTestKit.create(NodeActors.SYSTEM_NAME, NodeConfig.of("127.0.0.1", 0, folder.resolve(name), 1));
    }

    @AfterEach
    void stop() {
        second.shutdownTestKit();
        first.shutdownTestKit();
    }

    @Test
    void aControllerWhoseDecisionsStandStillGivesWay() throws Exception {
        timing.set(LivenessTiming.ofSilence(150));
        decisionsHang = true;

        new ControllerClient(fromSecond, second.system(), new MetadataCache())
                .createTopics(List.of(new Controller.NewTopic("orders", 1, 1, Map.of(), Map.of())), false, TIMEOUT);

        assertThat(gaveWay.get(50, TimeUnit.SECONDS)).isTrue();
    }

    @Test
    void everyBrokerGetsEveryChange() {
        long sequenceNr = create("orders").sequenceNr();

        MetadataImage here = broker1.awaitImage(image -> image.sequenceNr() >= sequenceNr);
        MetadataImage there = broker2.awaitImage(image -> image.sequenceNr() >= sequenceNr);
        assertThat(there.topics()).isEqualTo(here.topics());
        assertThat(there.brokers().keySet()).containsExactlyInAnyOrder(1, 2);
    }

    @Test
    void aBrokerThatLostMessagesGetsThemAgainAndNoWholeImage() {
        long before = images(broker2);
        broker2.losing(true);
        create("lost-1");
        create("lost-2");
        broker2.losing(false);

        broker2.awaitImage(image -> image.topics().topic("lost-2").isPresent());

        assertThat(broker2.image().topics().topic("lost-1")).isPresent();
        assertThat(images(broker2)).isEqualTo(before);
    }

    @Test
    void aSilentBrokerIsFencedAndServesAgainWhenItAnswers() {
        broker2.silent(true);
        broker1.awaitImage(image -> image.liveBroker(2).isEmpty());

        broker2.silent(false);

        broker1.awaitImage(image -> image.liveBroker(2).isPresent());
        broker2.awaitImage(image -> image.liveBroker(2).isPresent());
    }

    @Test
    void aSilentBrokerIsBorneAsLongAsTheSettingSaysAtThatMoment() {
        timing.set(LivenessTiming.ofSilence(600_000));
        broker2.silent(true);
        await().during(Duration.ofMillis(2_500)).atMost(TIMEOUT).until(() -> !wasFenced(broker1, 2));

        timing.set(LivenessTiming.ofSilence(1_000));

        broker1.awaitImage(image -> image.liveBroker(2).isEmpty());
    }

    @Test
    void anotherProcessAtTheAddressProvesThatTheFirstIsGone() {
        broker2.restart();

        broker1.awaitImage(image -> image.liveBroker(2).isEmpty());
        broker2.register(fromSecond);
        assertThat(broker2.image().brokers().get(2).incarnation()).isEqualTo(broker2.incarnation());
    }

    @Test
    void aStrangersAnswerCountsOnlyAgainstTheBrokerThatWasAsked() {
        broker2.replaceBy(1);

        broker1.awaitImage(image -> image.liveBroker(2).isEmpty());

        assertThat(wasFenced(broker1, 1)).isFalse();
    }

    @Test
    void aSecondNodeWithANumberThatLivesIsRefused() {
        ActorTestKit third = node("third");
        try {
            ListeningBroker impostor = ListeningBroker.on(third.system(), 2);
            ActorRef<Controller.Command> fromThird = ActorRefResolver.get(third.system())
                    .resolveActorRef(ActorRefResolver.get(first.system()).toSerializationFormat(guardian));

            Controller.BrokerRegistration answer = impostor.tryToRegister(fromThird);

            assertThat(answer.error()).isEqualTo(Errors.DUPLICATE_BROKER_REGISTRATION);
            assertThat(answer.message()).contains("node 2 is already running").contains("--node-id");
            assertThat(broker1.image().brokers().get(2).incarnation()).isEqualTo(broker2.incarnation());
        } finally {
            third.shutdownTestKit();
        }
    }

    @Test
    void aBrokerWhosePortsRefuseIsFencedAtOnceWhenAnotherSawItToo() {
        probe.gone(NodeActors.own(second.system()), true);
        broker2.losing(true);

        guardian.tell(new Controller.BrokerLooksGone(2, broker2.incarnation(), 3));

        // Its answers to heartbeats bring it back afterwards: what counts is that it was fenced while it answered.
        broker1.awaitImage(image -> image.sequenceNr() > 0 && wasFenced(broker1, 2));
    }

    @Test
    void aControllerThatTakesOverFindsByItselfWhoIsGone() {
        probe.gone(NodeActors.own(second.system()), true);
        first.stop(guardian);

        guardian = spawnController("next");

        // It answers heartbeats, so nothing but its closed ports speaks against it.
        broker1.awaitImage(image -> wasFenced(broker1, 2));
    }

    @Test
    void aControllerThatTakesOverGivesADownedNodeNoInterval() {
        timing.set(LivenessTiming.ofSilence(600_000));
        downed.set(Set.of(NodeActors.own(second.system())));
        first.stop(guardian);
        broker2.silent(true);

        guardian = spawnController("next");

        broker1.awaitImage(image -> image.liveBroker(2).isEmpty());
        assertThat(wasFenced(broker1, 1)).isFalse();
    }

    @Test
    void aBrokerWhosePortsAnswerIsNotFenced() {
        long before = broker1.image().sequenceNr();
        guardian.tell(new Controller.BrokerLooksGone(2, broker2.incarnation(), 3));

        create("after");

        broker1.awaitImage(image -> image.topics().topic("after").isPresent());
        assertThat(broker1.image().sequenceNr()).isEqualTo(before + 1);
        assertThat(broker1.image().liveBroker(2)).isPresent();
    }

    @Test
    void aRequestThatIsLargerThanAMessageArrives() {
        Map<Integer, List<Integer>> assignments = new HashMap<>();
        IntStream.range(0, 15_000).forEach(partition -> assignments.put(partition, List.of(1 + partition % 2)));

        Controller.TopicsChanged changed = create(new Controller.NewTopic("large", -1, -1, assignments, Map.of()));

        assertThat(changed.results()).extracting(Controller.TopicResult::error).containsExactly(Errors.NONE);
        TopicImage topic = broker2.awaitImage(
                        image -> image.topics().topic("large").isPresent())
                .topics()
                .topic("large")
                .orElseThrow();
        assertThat(topic.partitions()).hasSize(15_000);
    }

    /** Without its feed the controller would decide and tell nobody, without its watch it would fence nobody. */
    @ParameterizedTest
    @ValueSource(strings = {"writer", "feed", "watch"})
    void theControllerTakesOverAnewWhenOneOfItsPartsEnds(String part) {
        create("before");
        long epoch = broker1.controllerEpoch();

        first.system()
                .classicSystem()
                .actorSelection(guardian.path() + "/" + part + "-" + epoch)
                .tell(PoisonPill.getInstance(), akka.actor.ActorRef.noSender());

        broker2.awaitImage(image -> broker2.controllerEpoch() > epoch);
        create("after");
        broker2.silent(true);
        broker1.awaitImage(image -> image.liveBroker(2).isEmpty());
        assertThat(broker1.image().topics().topic("before")).isPresent();
    }

    @Test
    void piecesThatHoldNoRequestDoNotHarmTheController() {
        Controller.Changed answer = new Controller.Changed(Errors.NONE, "", 1);
        byte[] bytes = SerializationExtension.get(first.system().classicSystem())
                .serialize(answer)
                .get();
        long epoch = broker1.controllerEpoch();

        fromSecond.tell(new Controller.RequestPart(
                UUID.randomUUID(), 0, 1, bytes, answer.getClass().getName()));

        create("after");
        assertThat(broker1.controllerEpoch()).isEqualTo(epoch);
    }

    /** Akka does not start a singleton again that has stopped. */
    @Test
    void theControllerBeginsAnewWhenItFails() {
        create("before");
        long epoch = broker1.controllerEpoch();

        // A message that lacks a field, as one of another version may.
        guardian.tell(new Controller.RequestPart(UUID.randomUUID(), 0, 1, new byte[1], null));

        broker1.awaitImage(image -> broker1.controllerEpoch() > epoch);
        create("after");
        assertThat(broker1.image().topics().topic("before")).isPresent();
    }

    /** The balancer's dispatcher is kept busy, as a plan for a large cluster keeps it. */
    @Test
    void anElectionDoesNotWaitForTheBalancer() {
        create(new Controller.NewTopic("orders", -1, -1, Map.of(0, List.of(2, 1)), Map.of()));
        Executor planning = first.system().dispatchers().lookup(DispatcherSelector.blocking());
        int threads = first.system()
                .settings()
                .config()
                .getInt("akka.actor.default-blocking-io-dispatcher.thread-pool-executor.fixed-pool-size");
        Semaphore gate = new Semaphore(0);
        TestProbe<Controller.BalanceDescribed> plans = first.createTestProbe();
        try {
            IntStream.range(0, threads).forEach(thread -> planning.execute(gate::acquireUninterruptibly));
            await().atMost(TIMEOUT).until(() -> gate.getQueueLength() == threads);
            guardian.tell(new Controller.DescribeBalance(plans.ref()));

            broker2.silent(true);

            broker1.awaitImage(image -> image.topics()
                    .topic("orders")
                    .flatMap(topic -> topic.partition(0))
                    .filter(partition -> partition.leader() == 1)
                    .isPresent());
            plans.expectNoMessage();
        } finally {
            gate.release(threads);
        }
        assertThat(plans.receiveMessage(TIMEOUT).status()).isPresent();
    }

    private static long images(ListeningBroker broker) {
        return broker.parts().stream()
                .filter(part -> part.content() == Content.IMAGE)
                .count();
    }

    private static boolean wasFenced(ListeningBroker observer, int broker) {
        return observer.events().stream().anyMatch(event -> event.equals(new MetadataEvent.BrokerFenced(broker)));
    }

    private Controller.TopicsChanged create(String name) {
        return create(new Controller.NewTopic(name, 1, 1, Map.of(), Map.of()));
    }

    /** Creates a topic from the second node. */
    private Controller.TopicsChanged create(Controller.NewTopic topic) {
        MetadataCache metadata = new MetadataCache();
        ControllerClient client = new ControllerClient(fromSecond, second.system(), metadata);
        var answer = client.createTopics(List.of(topic), false, TIMEOUT).toCompletableFuture();
        broker2.awaitImage(image -> {
            metadata.publish(broker1.image());
            return answer.isDone();
        });
        return answer.join();
    }
}
