package io.ottla.streamsnode.http;

import akka.http.javadsl.Http;
import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Query;
import akka.http.javadsl.model.Uri;
import akka.http.javadsl.settings.ConnectionPoolSettings;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import io.ottla.parts.PartContext;
import io.ottla.streamsnode.wire.Registration;
import io.ottla.streamsnode.wire.Wire;
import io.ottla.web.AkkaStages;
import io.ottla.web.Json;
import io.ottla.web.peer.NodeKey;
import io.ottla.web.peer.PassedCall;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** Sends internal requests. They carry the caller's principal and a signature, never the caller's headers. */
final class SignedClient {
    private static final long MAX_ANSWER_BYTES = 64L << 20;
    private static final String POOL = """
            akka.http.host-connection-pool {
              max-connections = 128
              max-open-requests = 1024
              max-retries = 1
              max-connection-backoff = 500ms
              response-entity-subscription-timeout = 30s
              client.parsing.max-chunk-size = 64m
            }
            """;

    private final PartContext node;
    private final ConnectionPoolSettings pool;

    /** A request to a path of {@link Wire}. */
    record Request(String path, Map<String, String> parameters, String principal) {
        Request with(String name, String value) {
            Map<String, String> more = new HashMap<>(parameters);
            more.put(name, value);
            return new Request(path, more, principal);
        }
    }

    SignedClient(PartContext node) {
        this.node = node;
        pool = ConnectionPoolSettings.create(ConfigFactory.parseString(POOL)
                .withFallback(node.system().settings().config()));
    }

    CompletionStage<HttpResponse> toNode(int id, Request request) {
        return node.peers().url(id).thenCompose(url -> send(url, node.peers().key(), request));
    }

    CompletionStage<HttpResponse> toProcess(Registration process, Request request) {
        return send("http://" + Wire.LOOPBACK + ":" + process.port(), Registration.keyOf(process.secret()), request);
    }

    private CompletionStage<HttpResponse> send(String url, NodeKey key, Request request) {
        HttpMethod method = request.path().equals(Wire.STOP) ? HttpMethods.POST : HttpMethods.GET;
        Uri uri = Uri.create(url + request.path()).query(Query.create(request.parameters()));
        Http http = Http.get(node.system());
        return AkkaStages.inPlace(http.singleRequest(
                HttpRequest.create()
                        .withMethod(method)
                        .withUri(uri)
                        .addHeader(
                                PassedCall.header(key, method, uri, request.principal(), System.currentTimeMillis())),
                node.peerTls().orElseGet(http::defaultClientHttpsContext),
                pool,
                node.system().classicSystem().log()));
    }

    /** The elements of an answer. A failure becomes one element whose field {@code unreachable} names the target. */
    CompletionStage<List<JsonNode>> elements(CompletionStage<HttpResponse> answer, String target, long timeoutMs) {
        return answer.thenCompose(response -> AkkaStages.inPlace(
                                response.entity().toStrict(timeoutMs, MAX_ANSWER_BYTES, node.system()))
                        .thenApply(body -> parse(response.status().intValue(), body.getData(), target)))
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

    private static List<JsonNode> unreachable(String reason) {
        return List.of(Json.object().put("unreachable", reason));
    }
}
