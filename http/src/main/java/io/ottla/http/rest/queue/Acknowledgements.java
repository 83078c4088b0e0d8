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
    /** The {@code error_code} of a call that has succeeded. */
    public static final int TAKEN = 200;

    private static final long MAX_ANSWER_BYTES = 1 << 20;
    private static final long ANSWER_TIMEOUT_MS = 10_000;

    private final Queues queues;
    private final PeerNodes peers;
    private final PeerClient client;

    /** A worker's verdict on the record of a receipt. */
    public record ReceiptVerdict(String receipt, Verdict verdict) {}

    /** Handles the leases of this node through these queues, and forwards the others. */
    public Acknowledgements(Queues queues, RestSettings settings, ActorSystem<?> system) {
        this.queues = queues;
        this.peers = settings.peers();
        this.client = new PeerClient(system, peers, settings.tls());
    }

    /**
     * Applies the verdicts. Returns an outcome for each, in their order: {@code error_code} 200, with {@code lease_ms} for a renewal, or an error with its {@code message}.
     *
     * @param path where another node takes a list of acknowledgements for this group
     */
    public CompletionStage<List<ObjectNode>> send(Call call, String group, String path, List<ReceiptVerdict> all) {
        NodeKey key = peers.key();
        NodeKey leaseKey = peers.leaseKey();
        List<CompletableFuture<ObjectNode>> outcomes = new ArrayList<>();
        Map<Integer, List<Forwarded>> elsewhere = new HashMap<>();
        for (ReceiptVerdict entry : all) {
            CompletableFuture<ObjectNode> outcome = new CompletableFuture<>();
            outcomes.add(outcome);
            Optional<StoredLease> stored = StoredLease.verified(leaseKey, entry.receipt(), call.caller(), group);
            LeaseReceipt receipt = stored.isPresent()
                    ? null
                    : LeaseReceipt.verified(key, entry.receipt(), call.caller(), group)
                            .orElse(null);
            if (stored.isPresent()) {
                complete(queues.sendVerdict(call.caller(), group, stored.get(), entry.verdict()), outcome);
            } else if (receipt == null) {
                outcome.complete(refused(HttpError.coded(
                        QueueErrors.BAD_RECEIPT,
                        "The receipt is not valid: this cluster did not give it to " + Caller.principal(call.caller())
                                + " for the group " + group)));
            } else if (entry.verdict().needsStoredLease()) {
                outcome.complete(refused(QueueErrors.needsStoredLeases()));
            } else if (receipt.node() == peers.ownId()) {
                complete(queues.acknowledge(receipt, entry.verdict().type()), outcome);
            } else if (PassedCall.isOne(call.request())) {
                outcome.complete(unreachable(
                        receipt.node(), "its address leads to another node; check ottla.http.advertised.url"));
            } else {
                elsewhere
                        .computeIfAbsent(receipt.node(), _ -> new ArrayList<>())
                        .add(new Forwarded(entry, outcome));
            }
        }
        elsewhere.forEach((node, forwarded) -> forward(call, node, path, forwarded));
        return CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new))
                .thenApplyAsync(
                        done -> outcomes.stream().map(CompletableFuture::join).toList(),
                        call.system().executionContext());
    }

    private static void complete(CompletionStage<Integer> result, CompletableFuture<ObjectNode> outcome) {
        result.whenComplete((leaseMs, failure) ->
                outcome.complete(failure == null ? taken(leaseMs) : refused((HttpError) Futures.unwrap(failure))));
    }

    private record Forwarded(ReceiptVerdict entry, CompletableFuture<ObjectNode> outcome) {}

    private void forward(Call call, int node, String path, List<Forwarded> forwarded) {
        ObjectNode body = Json.object();
        ArrayNode list = body.putArray("acknowledgements");
        forwarded.forEach(one -> list.addObject()
                .put("receipt", one.entry().receipt())
                .put("type", one.entry().verdict().type().name()));
        HttpRequest request = HttpRequest.POST(path).withEntity(ContentTypes.APPLICATION_JSON, Json.bytes(body));
        client.send(node, path, request, call.caller())
                .thenCompose(response -> client.body(response, MAX_ANSWER_BYTES, ANSWER_TIMEOUT_MS))
                .whenComplete((bytes, failure) -> {
                    JsonNode answer = failure == null
                            ? Json.parse(bytes).orElseGet(Json::object)
                            : Json.object()
                                    .put("message", Futures.unwrap(failure).getMessage());
                    for (int i = 0; i < forwarded.size(); i++) {
                        forwarded
                                .get(i)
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
