package io.ottla.actors.node.vitals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import io.ottla.actors.node.NodeConfig;
import io.ottla.actors.remote.NodeActors;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("nodes")
@Tag("part:cluster")
class VitalsTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    @TempDir
    Path folder;

    private ActorSystem<Void> system;
    private ActorRef<String> cleaner;

    @BeforeEach
    void start() {
        system =
                ActorSystem.create(Behaviors.empty(), NodeActors.SYSTEM_NAME, NodeConfig.of("127.0.0.1", 0, folder, 1));
        cleaner = system.systemActorOf(
                Behaviors.<String>receiveMessage(message -> {
                    throw new IllegalStateException(message);
                }),
                VitalActor.LOG_CLEANER.path(),
                Props.empty());
    }

    @AfterEach
    void stop() {
        system.terminate();
        awaitEnd();
    }

    @Test
    void theNodeEndsWithAnActorThatItCannotLiveWithoutAndFallsSilentFirst() {
        AtomicBoolean silent = new AtomicBoolean();
        Vitals vitals = Vitals.start(system);
        vitals.whenOneHasEnded(() -> silent.set(true));
        vitals.over(VitalActor.LOG_CLEANER);

        cleaner.tell("fails");

        awaitEnd();
        assertThat(silent).isTrue();
    }

    @Test
    void anActorThatIsNotThereCountsAsOneThatHasEnded() {
        Vitals.start(system).over(VitalActor.LOG_CLEANER, VitalActor.ISR_PROPOSER);

        awaitEnd();
    }

    @Test
    void whatEndsWhileTheNodeLeavesIsToldAndEndsNothingElse() {
        List<VitalActor> ended = new CopyOnWriteArrayList<>();
        Vitals vitals = Vitals.start(system);
        vitals.over(VitalActor.LOG_CLEANER);
        vitals.leave(ended::add);

        cleaner.tell("fails");

        await().atMost(PATIENCE).until(() -> ended.equals(List.of(VitalActor.LOG_CLEANER)));
        assertThat(system.getWhenTerminated().toCompletableFuture()).isNotDone();
    }

    private void awaitEnd() {
        system.getWhenTerminated()
                .toCompletableFuture()
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }
}
