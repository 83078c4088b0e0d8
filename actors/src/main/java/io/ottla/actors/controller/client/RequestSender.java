package io.ottla.actors.controller.client;

import akka.actor.Cancellable;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.japi.function.Function;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.RequestParts;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Sends requests to the controller. A request or its answer is lost when a connection breaks or the controller's node ends. */
final class RequestSender {
    /** A controller that works answers sooner. Each later pause is twice as long. */
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(5);

    private final ActorRef<Controller.Command> controller;
    private final ActorSystem<?> system;

    RequestSender(ActorRef<Controller.Command> controller, ActorSystem<?> system) {
        this.controller = controller;
        this.system = system;
    }

    /**
     * Repeats the request until it has an answer, and returns the first. If only an answer was lost, the controller may refuse the
     * repeat, as it would refuse a client's own retry.
     */
    <T> CompletionStage<T> untilAnswered(Function<ActorRef<T>, Controller.Request> request, Duration timeout) {
        CompletableFuture<T> result = new CompletableFuture<>();
        sendAndRepeat(request, timeout, FIRST_PAUSE, result);
        return result;
    }

    /** For a caller that takes a refusal as proof that nothing has changed. */
    <T> CompletionStage<T> once(Function<ActorRef<T>, Controller.Request> request, Duration timeout) {
        CompletableFuture<T> result = new CompletableFuture<>();
        send(request, timeout, result);
        return result;
    }

    private <T> void sendAndRepeat(
            Function<ActorRef<T>, Controller.Request> request,
            Duration timeLeft,
            Duration pause,
            CompletableFuture<T> result) {
        if (result.isDone()) {
            return;
        }
        send(request, timeLeft, result);
        if (pause.compareTo(timeLeft) >= 0) {
            return;
        }
        try {
            Cancellable repeat = system.scheduler()
                    .scheduleOnce(
                            pause,
                            () -> sendAndRepeat(request, timeLeft.minus(pause), pause.multipliedBy(2), result),
                            system.executionContext());
            var _ = result.whenComplete((answer, failure) -> repeat.cancel());
        } catch (IllegalStateException systemEnded) {
            result.completeExceptionally(systemEnded);
        }
    }

    /** Completes on the dispatcher, because Akka's own stage would run each callback on a new thread where there are two cores. */
    private <T> void send(
            Function<ActorRef<T>, Controller.Request> request, Duration timeout, CompletableFuture<T> result) {
        AskPattern.<Controller.Command, T>ask(
                        controller, replyTo -> lastPiece(request.apply(replyTo)), timeout, system.scheduler())
                .whenCompleteAsync(
                        (answer, failure) -> {
                            if (failure == null) {
                                result.complete(answer);
                            } else {
                                result.completeExceptionally(failure);
                            }
                        },
                        system.executionContext());
    }

    /** Cuts a request that is too large for a message, and sends all pieces but the last. */
    private Controller.Command lastPiece(Controller.Request request) {
        if (!RequestBatches.isLarge(request)) {
            return request;
        }
        List<Controller.RequestPart> pieces = new RequestParts(system).cut(request);
        int last = pieces.size() - 1;
        pieces.subList(0, last).forEach(controller::tell);
        return pieces.get(last);
    }
}
