package io.ottla.actors.controller.client;

import akka.actor.Address;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.UniqueAddress;
import io.ottla.actors.controller.Controller;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ControllerProxyTest {
    private static final UniqueAddress FIRST = new UniqueAddress(new Address("akka", "ottla", "first", 2551), 1L);
    private static final UniqueAddress SECOND = new UniqueAddress(new Address("akka", "ottla", "second", 2551), 2L);

    private final ActorTestKit kit = ActorTestKit.create();
    private final Map<UniqueAddress, CompletableFuture<ActorRef<Controller.Command>>> answers =
            new ConcurrentHashMap<>();
    private final TestProbe<Controller.Command> former = kit.createTestProbe();
    private final TestProbe<Controller.Command> present = kit.createTestProbe();
    private final ActorRef<Controller.Command> proxy = kit.spawn(Behaviors.setup(
            context -> Behaviors.withTimers(timers -> new ControllerProxy(context, timers, this::answerOf))));

    private record Numbered(int number) implements Controller.Internal {}

    private CompletableFuture<ActorRef<Controller.Command>> answerOf(UniqueAddress member) {
        return answers.computeIfAbsent(member, first -> new CompletableFuture<>());
    }

    @AfterEach
    void end() {
        kit.shutdownTestKit();
    }

    @Test
    void aLateAnswerOfAFormerControllerChangesNothing() {
        proxy.tell(new ControllerProxy.Oldest(Optional.of(FIRST)));
        proxy.tell(new Numbered(1));
        proxy.tell(new ControllerProxy.Oldest(Optional.of(SECOND)));
        answerOf(SECOND).complete(present.ref());
        present.expectMessage(new Numbered(1));

        answerOf(FIRST).complete(former.ref());
        former.stop();
        proxy.tell(new Numbered(2));

        present.expectMessage(new Numbered(2));
    }

    @Test
    void searchesAgainWhenWhatItFoundEnds() {
        answerOf(FIRST).complete(former.ref());
        proxy.tell(new ControllerProxy.Oldest(Optional.of(FIRST)));
        proxy.tell(new Numbered(1));
        former.expectMessage(new Numbered(1));

        answers.put(FIRST, CompletableFuture.completedFuture(present.ref()));
        former.stop();

        present.awaitAssert(() -> {
            proxy.tell(new Numbered(2));
            return present.expectMessage(Duration.ofMillis(100), new Numbered(2));
        });
    }
}
