package io.ottla.web.endpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.typed.javadsl.Adapter;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.Directives;
import io.ottla.web.RunningFront;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CallPoolTest {
    private static final String ANONYMOUS = "User:ANONYMOUS";

    @Test
    void servesAnotherPrincipalWhileOneHasAllThreadsAndTheWholeQueue() {
        try (CallPool pool = new CallPool("test", 2, 2, "too many requests")) {
            CompletableFuture<String> release = new CompletableFuture<>();
            var greedy = Stream.generate(() -> pool.submit("User:greedy", () -> false, release::join))
                    .limit(5)
                    .toList();

            assertThat(pool.submit("User:admin", () -> false, () -> "served").join())
                    .isEqualTo("served");

            assertThat(greedy.get(4)).isCompletedExceptionally();
            release.complete("done");
            assertThat(greedy.subList(0, 4)).extracting(CompletableFuture::join).containsOnly("done");
        }
    }

    @Test
    void dropsAWaitingCallWhoseClientHasGone() {
        try (CallPool pool = new CallPool("test", 1, 1, "too many requests")) {
            var longEnough = new CompletableFuture<String>().completeOnTimeout("done", 1_100, TimeUnit.MILLISECONDS);
            var first = pool.submit(ANONYMOUS, () -> false, longEnough::join);
            var second = pool.submit(ANONYMOUS, () -> true, () -> "done");

            assertThat(first.join()).isEqualTo("done");
            assertThatThrownBy(second::join).hasMessageContaining("too many requests");
        }
    }

    @Test
    void refusesACallThatHasWaitedTooLong() {
        try (CallPool pool = new CallPool("test", 1, 1, "too many requests", Duration.ZERO)) {
            assertThatThrownBy(() ->
                            pool.submit(ANONYMOUS, () -> false, () -> "done").join())
                    .hasMessageContaining("too many requests");
        }
    }

    @Test
    void answersOverloadWith503AndServesAgainAfterwards() throws Exception {
        try (CallPool pool = new CallPool("test-calls", 1, 1, "too many requests");
                RunningFront front = serving(pool)) {
            CompletableFuture<String> release = new CompletableFuture<>();
            var running = pool.submit(ANONYMOUS, () -> false, release::join);
            var queued = pool.submit(ANONYMOUS, () -> false, () -> "queued");
            var refused = front.get("/thread");
            release.complete("done");
            assertThat(refused.statusCode()).isEqualTo(503);
            assertThat(refused.body()).contains("too many requests");
            assertThat(running.join() + " " + queued.join()).isEqualTo("done queued");
            assertThat(front.get("/thread").body()).isEqualTo("test-calls");
            var refusal = front.send(
                    HttpRequest.newBuilder(front.uri("/conflict")).POST(HttpRequest.BodyPublishers.ofString("taken")));
            assertThat(refusal.statusCode()).isEqualTo(409);
            assertThat(refusal.body()).contains("taken");
        }
    }

    private static RunningFront serving(CallPool pool) {
        List<Endpoint> endpoints = List.of(
                Endpoint.get(
                        "/thread",
                        "",
                        Endpoint.blocking(
                                pool,
                                call -> HttpResponse.create()
                                        .withEntity(Thread.currentThread().getName()))),
                Endpoint.post("/conflict", "", Endpoint.blockingWithBody(pool, (call, body) -> {
                    throw HttpError.of(409, body.utf8String());
                })));
        return RunningFront.serving(() -> Directives.extractActorSystem(
                system -> new Endpoints(Adapter.toTyped(system), (endpoint, status, nanos) -> {}, endpoints).route()));
    }
}
