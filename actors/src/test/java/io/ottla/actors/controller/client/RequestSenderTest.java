package io.ottla.actors.controller.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.ManualTime;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import io.ottla.actors.controller.Controller;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RequestSenderTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final Controller.ProducerIdsAllocated ANSWER =
            new Controller.ProducerIdsAllocated(Errors.NONE, 0, 10);

    private final ActorTestKit kit = ActorTestKit.create(ManualTime.config());
    private final ManualTime time = ManualTime.get(kit.system());
    private final TestProbe<Controller.Command> controller = kit.createTestProbe();
    private final RequestSender sender = new RequestSender(controller.ref(), kit.system());

    @AfterEach
    void shutDown() {
        kit.shutdownTestKit();
    }

    @Test
    void aLostRequestIsRepeatedAndTheRepeatsAnswerCounts() {
        CompletionStage<Controller.ProducerIdsAllocated> answer = sender.untilAnswered(this::request, TIMEOUT);
        received();

        time.timePasses(Duration.ofSeconds(5));
        received().replyTo().tell(ANSWER);

        assertThat(get(answer)).isEqualTo(ANSWER);
        time.expectNoMessageFor(TIMEOUT, controller);
    }

    @Test
    void theLateAnswerToTheFirstRequestCountsToo() {
        CompletionStage<Controller.ProducerIdsAllocated> answer = sender.untilAnswered(this::request, TIMEOUT);
        Controller.AllocateProducerIds first = received();
        time.timePasses(Duration.ofSeconds(5));
        received();

        first.replyTo().tell(ANSWER);

        assertThat(get(answer)).isEqualTo(ANSWER);
    }

    @Test
    void aRequestThatIsSentOnceTimesOut() {
        CompletionStage<Controller.ProducerIdsAllocated> answer = sender.once(this::request, TIMEOUT);
        received();

        time.expectNoMessageFor(TIMEOUT, controller);

        assertThatThrownBy(() -> get(answer))
                .hasCauseInstanceOf(TimeoutException.class)
                .hasMessageContaining("Ask timed out");
    }

    private Controller.Request request(ActorRef<Controller.ProducerIdsAllocated> replyTo) {
        return new Controller.AllocateProducerIds(1, replyTo);
    }

    private Controller.AllocateProducerIds received() {
        return controller.expectMessageClass(Controller.AllocateProducerIds.class, PATIENCE);
    }

    private static <T> T get(CompletionStage<T> stage) {
        return stage.toCompletableFuture()
                .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
    }
}
