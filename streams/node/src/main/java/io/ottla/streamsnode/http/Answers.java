package io.ottla.streamsnode.http;

import akka.http.javadsl.model.HttpResponse;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.web.Json;
import io.ottla.web.peer.PeerClient;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Reads the answers of other nodes and of processes. */
record Answers(PeerClient client) {
    private static final long MAX_ANSWER_BYTES = 64L << 20;

    /** The elements of an answer. A failure becomes one element whose field {@code unreachable} names the target. */
    CompletionStage<List<JsonNode>> elements(CompletionStage<HttpResponse> answer, String target, long timeoutMs) {
        return answer.thenCompose(response -> client.body(response, MAX_ANSWER_BYTES, timeoutMs)
                        .thenApply(body -> parse(response.status().intValue(), body, target)))
                .toCompletableFuture()
                .completeOnTimeout(
                        unreachable(target + " did not answer within " + timeoutMs + " ms"),
                        timeoutMs,
                        TimeUnit.MILLISECONDS)
                .exceptionally(failure -> unreachable(target + " cannot be reached"));
    }

    private static List<JsonNode> parse(int status, ByteString body, String target) {
        if (status != 200) {
            // A node without the role answers 404.
            return status == 404 ? List.of() : unreachable(target + " answered with status " + status);
        }
        try {
            return List.<JsonNode>of(Json.mapper().readValue(body.toArray(), ObjectNode[].class));
        } catch (IOException e) {
            return unreachable(target + " sent an unreadable answer");
        }
    }

    /** The one element that stands for a missing answer. */
    static List<JsonNode> unreachable(String reason) {
        return List.of(Json.object().put("unreachable", reason));
    }
}
