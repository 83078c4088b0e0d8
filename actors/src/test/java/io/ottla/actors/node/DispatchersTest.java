package io.ottla.actors.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.ottla.actors.reply.WakeUps;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("nodes")
@Tag("part:cluster")
class DispatchersTest {
    private static final int THREADS = 2;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final ActorTestKit kit = ActorTestKit.create(ConfigFactory.parseString("""
                    akka.actor.provider = local
                    size { parallelism-min = %d, parallelism-max = %<d }
                    akka.actor.default-dispatcher.fork-join-executor = ${size}
                    ottla.log-dir-dispatcher-0.threads = %<d
                    """.formatted(THREADS))
            .resolve()
            .withFallback(NodeConfig.of("127.0.0.1", 0, Path.of("journal"), 1)));
    private final AtomicBoolean isOver = new AtomicBoolean();
    private final Set<String> busyThreads = ConcurrentHashMap.newKeySet();

    @AfterEach
    void stop() {
        isOver.set(true);
        kit.shutdownTestKit();
    }

    @ParameterizedTest
    @ValueSource(strings = {"akka.actor.default-dispatcher", Disks.DISPATCHER_PREFIX + 0})
    void anActorAnswersWhileOthersKeepEveryThreadBusy(String dispatcher) {
        Props props = DispatcherSelector.fromConfig(dispatcher);
        TestProbe<String> answers = kit.createTestProbe();
        ActorRef<String> echo = kit.spawn(Behaviors.receiveMessage(text -> echo(text, answers.ref())), props);
        for (int i = 0; i < 4 * THREADS; i++) {
            kit.spawn(busy(), props).tell("again");
        }
        await().atMost(PATIENCE).until(() -> busyThreads.size() == THREADS);

        for (int i = 0; i < 1_000; i++) {
            echo.tell("question " + i);
            answers.expectMessage(PATIENCE, "question " + i);
        }

        assertThat(busyThreads).allMatch(name -> name.contains(dispatcher));
    }

    @Test
    void aLogDirectoryLimitsTurnsAndServesActorsWhoseSenderIsBlocked() {
        String dispatcher = Disks.DISPATCHER_PREFIX + 0;
        TestProbe<String> answers = kit.createTestProbe();
        ActorRef<String> echo = kit.spawn(
                Behaviors.receiveMessage(text -> echo(text, answers.ref())), DispatcherSelector.fromConfig(dispatcher));

        for (int i = 0; i < 5; i++) {
            WakeUps.after(() -> {
                echo.tell("question");
                answers.expectMessage(PATIENCE, "question");
            });
        }

        assertThat(kit.system().classicSystem().dispatchers().lookup(dispatcher).isThroughputDeadlineTimeDefined())
                .isTrue();
    }

    private static Behavior<String> echo(String text, ActorRef<String> to) {
        to.tell(text);
        return Behaviors.same();
    }

    private Behavior<String> busy() {
        return Behaviors.receive((context, message) -> {
            busyThreads.add(Thread.currentThread().getName());
            if (!isOver.get()) {
                context.getSelf().tell(message);
            }
            return Behaviors.same();
        });
    }
}
