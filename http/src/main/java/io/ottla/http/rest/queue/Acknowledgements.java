package io.ottla.http.rest.queue;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpRequest;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.web.Caller;
import io.ottla.web.Futures;
import io.ottla.web.Json;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.peer.NodeKey;
import io.ottla.web.peer.PassedCall;
import io.ottla.web.peer.PeerClient;
import io.ottla.web.peer.PeerNodes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Takes acknowledgements on any node, and passes each to its partition, or to the node whose session keeps its lease. Thread-safe. */
public final class Acknowledgements {
    private static final int TAKEN = 200;
    private static final long MAX_ANSWER_BYTES = 1 << 20;
    private static final long ANSWER_TIMEOUT_MS = 10_000;

    private final Queues queues;
    private final PeerNodes peers;
    private final PeerClient client;

    /** What a worker says about the record of a receipt. */
    public record Said(String receipt, Verdict verdict) {}

    /** Serves the leases of these queues itself. */
    public Acknowledgements(Queues queues, RestSettings settings, ActorSystem<?> system) {
        this.queues = queues;
        this.peers = settings.peers();
        this.client = new PeerClient(system, peers, settings.tls());
    }

    /**
     * One outcome for each, in their order: {@code error_code} 200, with {@code lease_ms} for a renewal, or an error with its {@code message}.
     *
     * @param path where another node takes a list of acknowledgements for this group
     */
    public CompletionStage<List<ObjectNode>> send(Call call, String group, String path, List<Said> all) {
        NodeKey key = peers.key();
        NodeKey leaseKey = peers.leaseKey();
        List<CompletableFuture<ObjectNode>> outcomes = new ArrayList<>();
        Map<Integer, List<Passed>> elsewhere = new HashMap<>();
        for (Said said : all) {
            CompletableFuture<ObjectNode> outcome = new CompletableFuture<>();
            outcomes.add(outcome);
            Optional<StoredLease> stored = StoredLease.verified(leaseKey, said.receipt(), call.caller(), group);
            LeaseReceipt receipt = stored.isPresent()
                    ? null
                    : LeaseReceipt.verified(key, said.receipt(), call.caller(), group)
                            .orElse(null);
            if (stored.isPresent()) {
                tell(queues.say(call.caller(), group, stored.get(), said.verdict()), outcome);
            } else if (receipt == null) {
                outcome.complete(refused(HttpError.coded(
                        QueueErrors.BAD_RECEIPT,
                        "The receipt is not valid: this cluster did not give it to " + Caller.principal(call.caller())
                                + " for the group " + group)));
            } else if (said.verdict().needsStoredLease()) {
                outcome.complete(refused(QueueErrors.needsStoredLeases()));
            } else if (receipt.node() == peers.ownId()) {
                tell(queues.acknowledge(receipt, said.verdict().type()), outcome);
            } else if (PassedCall.isOne(call.request())) {
                outcome.complete(unreachable(
                        receipt.node(), "its address leads to another node; check ottla.http.advertised.url"));
            } else {
                elsewhere
                        .computeIfAbsent(receipt.node(), unused -> new ArrayList<>())
                        .add(new Passed(said, outcome));
            }
        }
        elsewhere.forEach((node, passed) -> pass(call, node, path, passed));
        return CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new))
                .thenApplyAsync(
                        done -> outcomes.stream().map(CompletableFuture::join).toList(),
                        call.system().executionContext());
    }

    private static void tell(CompletionStage<Integer> result, CompletableFuture<ObjectNode> outcome) {
        result.whenComplete((leaseMs, failure) ->
                outcome.complete(failure == null ? taken(leaseMs) : refused((HttpError) Futures.unwrap(failure))));
    }

    private record Passed(Said said, CompletableFuture<ObjectNode> outcome) {}

    private void pass(Call call, int node, String path, List<Passed> passed) {
        ObjectNode body = Json.object();
        ArrayNode list = body.putArray("acknowledgements");
        passed.forEach(one -> list.addObject()
                .put("receipt", one.said().receipt())
                .put("type", one.said().verdict().type().name()));
        HttpRequest request = HttpRequest.POST(path).withEntity(ContentTypes.APPLICATION_JSON, Json.bytes(body));
        client.send(node, path, request, call.caller())
                .thenCompose(response -> client.body(response, MAX_ANSWER_BYTES, ANSWER_TIMEOUT_MS))
                .whenComplete((bytes, failure) -> {
                    JsonNode answer = failure == null
                            ? Json.parse(bytes).orElseGet(Json::object)
                            : Json.object()
                                    .put("message", Futures.unwrap(failure).getMessage());
                    for (int i = 0; i < passed.size(); i++) {
                        passed.get(i)
                                .outcome()
                                .complete(
                                        answer.path("data").path(i) instanceof ObjectNode outcome
                                                ? outcome
                                                : unreachable(
                                                        node,
                                                        answer.path("message").asText("no answer")));
                    }
                });
    }

    private static ObjectNode taken(int leaseMs) {
        ObjectNode outcome = Json.object().put("error_code", TAKEN);
        return leaseMs > 0 ? outcome.put("lease_ms", leaseMs) : outcome;
    }

    private static ObjectNode unreachable(int node, String why) {
        return refused(
                QueueErrors.unconfirmed("node " + node + " keeps the lease and cannot be reached (" + why + ")"));
    }

    /** The outcome of an acknowledgement that was not taken. */
    public static ObjectNode refused(HttpError refusal) {
        return Json.object().put("error_code", refusal.code()).put("message", refusal.reason());
    }
}
