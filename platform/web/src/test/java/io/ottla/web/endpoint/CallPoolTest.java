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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CallPoolTest {
    @Test
    void refusesACallThatHasWaitedTooLong() {
        try (CallPool pool = new CallPool("test", 1, 1, "too many requests", Duration.ZERO)) {
            assertThatThrownBy(() -> pool.submit(() -> "done").join()).hasMessageContaining("too many requests");
        }
    }

    @Test
    void answersOverloadWith503AndServesAgainAfterwards() throws Exception {
        try (CallPool pool = new CallPool("test-calls", 1, 1, "too many requests");
                RunningFront front = serving(pool)) {
            CompletableFuture<String> release = new CompletableFuture<>();
            var running = pool.submit(release::join);
            var queued = pool.submit(() -> "queued");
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
