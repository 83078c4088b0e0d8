package io.ottla.actors.courier;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.Address;
import akka.actor.PoisonPill;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import com.typesafe.config.ConfigFactory;
import io.ottla.actors.node.NodeConfig;
import io.ottla.actors.remote.ControlMessage;
import io.ottla.actors.remote.NodeActors;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Two actor systems whose Akka cluster neither gossips nor sends heartbeats by itself. */
@Tag("nodes")
@Tag("part:cluster")
class CourierTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @TempDir
    Path folder;

    private ActorTestKit first;
    private ActorTestKit second;

    record Note(String text) implements ControlMessage {}

    @BeforeEach
    void start() {
        first = node("first");
        second = node("second");
    }

    @AfterEach
    void end() {
        first.shutdownTestKit();
        second.shutdownTestKit();
    }

    @Test
    void aHeldMessageArrivesBeforeTheUrgentOneThatFollowsIt() {
        startCouriers();
        TestProbe<Note> probe = second.createTestProbe();
        ActorRef<Note> there = ActorRefResolver.get(first.system())
                .resolveActorRef(ActorRefResolver.get(second.system()).toSerializationFormat(probe.ref()));

        await(() -> courier(first).hold(there, new Note("held")));
        courier(first).send(there, new Note("urgent"));

        assertThat(probe.receiveSeveralMessages(2, PATIENCE)).containsExactly(new Note("held"), new Note("urgent"));
    }

    @Test
    void bundlesAloneKeepAMemberReachable() {
        second.system()
                .classicSystem()
                .actorSelection("/system/cluster/heartbeatReceiver")
                .tell(PoisonPill.getInstance(), akka.actor.ActorRef.noSender());
        startCouriers();
        Queue<Note> arrived = new ConcurrentLinkedQueue<>();
        ActorRef<Note> there = collector(arrived);

        // Each note waits for a bundle, so these span twice the silence that the detector bears.
        for (int i = 0; i < 15; i++) {
            await(() -> courier(first).hold(there, new Note("held")));
            await(() -> arrived.poll() != null);
        }

        await(() -> watches(first, second) && isAvailable(second));
    }

    @Test
    void aMemberWhoseBundlesEndIsUnreachable() {
        startCouriers();
        ActorRef<Note> there = collector(new ConcurrentLinkedQueue<>());
        await(() -> courier(first).hold(there, new Note("held")) && watches(first, second));

        endAndAwaitUnreachable();

        assertThat(courier(first).hold(there, new Note("held"))).isFalse();
    }

    private void endAndAwaitUnreachable() {
        second.system().terminate();
        await(() -> !cluster(first).state().getUnreachable().isEmpty());
    }

    private ActorRef<Note> collector(Queue<Note> arrived) {
        second.system()
                .systemActorOf(
                        Behaviors.<Note>receiveMessage(note -> {
                            arrived.add(note);
                            return Behaviors.same();
                        }),
                        "notes",
                        Props.empty());
        return NodeActors.at(first.system(), NodeActors.own(second.system()), "notes");
    }

    /** The second node is up only after gossip. */
    private void startCouriers() {
        Address founder = cluster(first).selfAddress();
        for (ActorTestKit node : List.of(first, second)) {
            courier(node).start();
            cluster(node).join(founder);
            await(() -> cluster(node).selfMember().status().equals(MemberStatus.up()));
        }
    }

    private boolean isAvailable(ActorTestKit peer) {
        return cluster(first).failureDetector().isAvailable(cluster(peer).selfAddress());
    }

    private static boolean watches(ActorTestKit node, ActorTestKit peer) {
        return cluster(node).failureDetector().isMonitoring(cluster(peer).selfAddress());
    }

    private ActorTestKit node(String name) {
        return ActorTestKit.create(
                NodeActors.SYSTEM_NAME,
                ConfigFactory.parseString("akka.loglevel = ERROR\nakka.cluster.gossip-interval = 1h")
                        .withFallback(NodeConfig.of("127.0.0.1", 0, folder.resolve(name), 1)));
    }

    private static Courier courier(ActorTestKit node) {
        return Courier.get(node.system());
    }

    private static Cluster cluster(ActorTestKit node) {
        return Cluster.get(node.system());
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await().atMost(PATIENCE).until(condition);
    }
}
