package io.ottla.web.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.server.Directives;
import akka.http.javadsl.server.Route;
import io.ottla.web.RunningFront;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PeerClientTest implements PeerNodes {
    private final NodeKey key = NodeKey.random();
    private final CompletableFuture<Void> arrived = new CompletableFuture<>();
    private final RunningFront front = RunningFront.serving(() -> Directives.extractRequest(this::answer));
    private final PeerClient client = new PeerClient(front.system(), this, Optional.empty());
    private volatile boolean hasLeft;

    @AfterEach
    void stop() {
        front.close();
    }

    @Test
    void theOtherNodeLearnsTheCallerOnlyFromItsOwnKey() {
        String target = "/a%2Fb?key=x+y%26z";
        assertThat(text(client.send(2, target, HttpRequest.create(), "User:alice"), 100))
                .isEqualTo("User:alice");
        assertThat(text(
                        client.sendSigned(HttpRequest.GET(url(2).join() + target), NodeKey.random(), "User:alice"),
                        100))
                .isEqualTo("nobody");
    }

    @Test
    void refusesALongerBodyThanAllowed() {
        assertThatThrownBy(() -> text(client.send(2, "/", HttpRequest.create(), "User:alice"), 5))
                .isInstanceOf(CompletionException.class);
    }

    @Test
    void aCallFailsWhenItsNodeLeavesTheCluster() {
        var response = client.send(2, "/never", HttpRequest.create(), "User:alice");
        arrived.join();
        hasLeft = true;
        assertThatThrownBy(() -> text(response, 100)).hasMessageContaining("has left");
    }

    private Route answer(HttpRequest request) {
        if (request.getUri().path().equals("/never")) {
            arrived.complete(null);
            return Directives.completeWithFuture(new CompletableFuture<>());
        }
        return Directives.complete(
                PassedCall.principal(key, request, System.currentTimeMillis()).orElse("nobody"));
    }

    private String text(CompletionStage<HttpResponse> response, long maxBytes) {
        return response.thenCompose(answer -> client.body(answer, maxBytes, 30_000))
                .toCompletableFuture()
                .join()
                .utf8String();
    }

    @Override
    public int ownId() {
        return 1;
    }

    @Override
    public CompletableFuture<String> url(int nodeId) {
        return hasLeft
                ? CompletableFuture.failedFuture(new IllegalStateException("node " + nodeId + " has left"))
                : CompletableFuture.completedFuture(front.uri("").toString());
    }

    @Override
    public NodeKey callKey(int nodeId) {
        return key();
    }

    @Override
    public void onNewKey(Runnable signAgain) {
        // The key never changes.
    }

    @Override
    public NodeKey key() {
        return key;
    }
}
