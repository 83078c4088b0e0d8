package io.ottla.server;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

class ActorSystemsTest {
    @Test
    void aSystemThatBeginsToTerminateAndNeverFinishesIsAFailure() {
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        ActorSystem<String> system = ActorSystem.create(
                Behaviors.receive(String.class)
                        .onSignal(
                                PostStop.class,
                                stop -> released.thenApply(any -> Behaviors.<String>same())
                                        .join())
                        .build(),
                "stuck",
                ConfigFactory.parseString("akka.actor.provider = local"));
        CompletionStage<?> terminated = ActorSystems.whenTerminated(system, Duration.ofMillis(100));

        CoordinatedShutdown.get(system).runAll(CoordinatedShutdown.unknownReason());

        assertThat(terminated)
                .failsWithin(Duration.ofMinutes(1))
                .withThrowableThat()
                .withMessageContaining("does not finish");
        released.complete(true);
        assertThat(system.getWhenTerminated()).succeedsWithin(Duration.ofMinutes(1));
    }
}
