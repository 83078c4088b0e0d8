package io.ottla.streamsnode.http;

import akka.actor.typed.DispatcherSelector;
import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.parts.ClusterFacts;
import io.ottla.parts.PartContext;
import io.ottla.streamsnode.wire.Registration;
import io.ottla.streamsnode.wire.StoreQuery;
import io.ottla.streamsnode.wire.Wire;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Handler;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.peer.PeerClient;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;

/** Reaches the application processes of the cluster. Addresses come from the data folder and the metadata, never from a topic. */
final class Processes {
    /** Another node needs time to report that one of its processes has timed out. */
    private static final long RELAY_MS = 1000;

    private final PartContext node;
    private final PeerClient client;
    private final Answers bodies;
    private final long timeoutMs;

    Processes(PartContext node, long timeoutMs) {
        this.node = node;
        this.timeoutMs = timeoutMs;
        client = new PeerClient(node.system(), node.peers(), node.peerTls()).retrying();
        bodies = new Answers(client);
    }

    /** What other nodes call. */
    List<Endpoint> endpoints() {
        Handler relay = call -> askLocal(relayed(call)).thenApply(Wire::response);
        return Wire.endpoints(
                () -> node.peers().callKey(node.peers().ownId()),
                relay,
                relay,
                call -> followLocal(relayed(call)),
                relay);
    }

    /** Asks all processes. Completes when all nodes have answered or timed out, or the answers so far are enough. */
    CompletionStage<List<JsonNode>> ask(InternalRequest request) {
        List<CompletionStage<List<JsonNode>>> answers = new ArrayList<>();
        answers.add(askLocal(request));
        List<Integer> live = node.liveNodes();
        for (ClusterFacts.Node other : node.facts().nodes()) {
            if (other.id() != node.peers().ownId()) {
                answers.add(askNode(other.id(), live.contains(other.id()), request));
            }
        }
        return gather(answers, request);
    }

    /** Processes outlive their node, and the metadata does not say whether a node that is down had the role. */
    private CompletionStage<List<JsonNode>> askNode(int id, boolean live, InternalRequest request) {
        return live
                ? bodies.elements(request.toNode(client, id), "node " + id, timeoutMs + RELAY_MS)
                : CompletableFuture.completedFuture(Answers.unreachable("node " + id + " is down and was not asked"));
    }

    /** Opens a change stream at the process that gave an earlier answer. */
    CompletionStage<HttpResponse> follow(JsonNode answer, InternalRequest request) {
        InternalRequest addressed = request.with("port", answer.path("port").asText());
        int id = answer.path("node").asInt();
        return id == node.peers().ownId() ? followLocal(addressed) : streamed(addressed.toNode(client, id));
    }

    private CompletionStage<HttpResponse> followLocal(InternalRequest request) {
        return streamed(registered()
                .thenCompose(all -> request.toProcess(
                        client,
                        all.stream()
                                .filter(process -> String.valueOf(process.port())
                                        .equals(request.parameters().get("port")))
                                .findFirst()
                                .orElseThrow())));
    }

    private static CompletionStage<HttpResponse> streamed(CompletionStage<HttpResponse> answer) {
        return answer.thenApply(response ->
                        HttpResponse.create().withStatus(response.status()).withEntity(response.entity()))
                .exceptionally(failure -> HttpError.of(503, "The application's process cannot be reached; retry")
                        .response());
    }

    /** Asks the processes beside this node. */
    CompletionStage<List<JsonNode>> askLocal(InternalRequest request) {
        return registered()
                .thenCompose(all -> gather(
                        all.stream()
                                .map(process -> askProcess(process, request))
                                .toList(),
                        request));
    }

    private CompletionStage<List<JsonNode>> askProcess(Registration process, InternalRequest request) {
        int id = node.peers().ownId();
        return bodies.elements(request.toProcess(client, process), process + " beside node " + id, timeoutMs)
                .thenApply(answers -> answers.stream()
                        .<JsonNode>map(answer -> ((ObjectNode) answer)
                                .put("node", id)
                                .put("pid", process.pid())
                                .put("port", process.port()))
                        .toList());
    }

    private CompletionStage<List<Registration>> registered() {
        return CompletableFuture.supplyAsync(
                () -> Registration.readAll(node.dataDirectory()),
                node.system().dispatchers().lookup(DispatcherSelector.blocking()));
    }

    private static InternalRequest relayed(Call call) {
        return new InternalRequest(call.request().getUri().path(), Wire.parameters(call), call.caller());
    }

    private static CompletionStage<List<JsonNode>> gather(
            List<CompletionStage<List<JsonNode>>> answers, InternalRequest request) {
        List<JsonNode> arrived = new CopyOnWriteArrayList<>();
        CompletableFuture<Void> early = new CompletableFuture<>();
        CompletableFuture<?>[] each = answers.stream()
                .map(answer -> answer.toCompletableFuture().thenAccept(elements -> {
                    arrived.addAll(elements);
                    if (request.path().equals(Wire.QUERY)
                            && StoreResult.isFinal(List.copyOf(arrived), StoreQuery.parse(request.parameters()))) {
                        early.complete(null);
                    }
                }))
                .toArray(CompletableFuture<?>[]::new);
        return CompletableFuture.allOf(each).applyToEither(early, done -> List.copyOf(arrived));
    }
}
