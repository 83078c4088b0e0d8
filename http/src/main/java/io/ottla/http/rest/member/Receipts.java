package io.ottla.http.rest.member;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Query;
import akka.http.javadsl.model.Uri;
import akka.http.javadsl.model.headers.RawHeader;
import io.ottla.http.rest.member.state.MemberId;
import io.ottla.http.rest.stream.StreamAnswer;
import io.ottla.web.Delivery;
import io.ottla.web.Json;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.peer.PassedCall;
import io.ottla.web.peer.PeerClient;
import io.ottla.web.peer.PeerNodes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Receipts across nodes. Only the node with the client's connection knows whether a response arrived. It gives each
 * forwarded read a ticket, and the owner asks for the ticket's outcome before it commits. Thread-safe.
 */
final class Receipts {
    private static final String TICKET = "Ottla-Ticket";
    private static final String OUTCOME = "Ottla-Delivery";
    private static final String PATH = "/internal/deliveries";
    private static final int MAX_MEMBERS = 5_000;
    private static final int MAX_TICKETS_PER_MEMBER = 8;
    private static final long TIMEOUT_SECONDS = 5;

    private final PeerNodes peers;
    private final PeerClient client;
    /** Nodes that did not answer the last question. */
    private final Set<Integer> unanswered = ConcurrentHashMap.newKeySet();

    /** In the order of their last use. */
    private final Map<MemberId, Map<String, Delivery>> tickets = new LinkedHashMap<>(16, 0.75f, true);

    Receipts(PeerNodes peers, PeerClient client) {
        this.peers = peers;
        this.client = client;
    }

    /** Forwards a read with a new ticket. The ticket of a failed attempt is void, whatever a later attempt delivers. */
    CompletionStage<HttpResponse> withTicket(
            Call call, MemberId id, Function<List<HttpHeader>, CompletionStage<HttpResponse>> forward) {
        String ticket = peers.ownId() + "_" + UUID.randomUUID();
        store(id, ticket, call.exchange().delivery());
        return forward.apply(List.of(RawHeader.create(TICKET, ticket))).whenComplete((response, failure) -> {
            if (failure != null) {
                remove(id, ticket);
            }
        });
    }

    /**
     * Whether this node can ask the node that forwarded this read, if one did. If it cannot, every read would repeat the same
     * records, so that node must take the member over.
     */
    CompletionStage<Boolean> canAsk(Call call, MemberId id) {
        return call.header(TICKET)
                .filter(ticket -> isFromNode(call))
                .map(Receipts::nodeOf)
                .filter(unanswered::remove)
                .map(nodeId -> ask(call, id, nodeId + "_", false).thenApply(unknown -> !unanswered.contains(nodeId)))
                .orElseGet(() -> CompletableFuture.completedFuture(true));
    }

    /** The receipt of a read that this node carries out. */
    Receipt of(Call call, MemberId id) {
        Delivery local = call.exchange().delivery();
        return call.header(TICKET)
                .filter(ticket -> isFromNode(call))
                .map(ticket -> ofForwarded(call, id, ticket))
                .orElseGet(() -> new Receipt(
                        local,
                        () -> local.outcome().thenApply(Optional::of),
                        () -> CompletableFuture.completedFuture(local.isBroken()),
                        () -> false));
    }

    /** A stream needs no questions about its client, because its end reaches this node. */
    private Receipt ofForwarded(Call call, MemberId id, String ticket) {
        Supplier<CompletionStage<Boolean>> broken =
                () -> ask(call, id, ticket, true).thenApply(state -> !state.equals(Optional.of(Delivery.State.SENT)));
        return new Receipt(
                call.exchange().delivery(),
                () -> ask(call, id, ticket, false),
                broken,
                StreamAnswer.isWanted(call) ? () -> false : new FarClient(broken));
    }

    Endpoint endpoint() {
        return Endpoint.post(PATH, "The outcome of a forwarded read; for nodes only", this::answer);
    }

    private CompletionStage<HttpResponse> answer(Call call) {
        MemberId id = new MemberId(
                call.query("group").orElse(""), call.query("member").orElse(""));
        boolean running = call.query("running").filter("true"::equals).isPresent();
        Delivery delivery = call.query("ticket")
                .filter(ticket -> isFromNode(call))
                .flatMap(ticket -> running ? find(id, ticket) : remove(id, ticket))
                .orElseThrow(() -> HttpError.of(404, "HTTP 404 Not Found"));
        CompletionStage<Delivery.State> outcome = running
                ? CompletableFuture.completedFuture(delivery.isBroken() ? Delivery.State.LOST : Delivery.State.SENT)
                : delivery.outcome();
        return outcome.thenApply(state -> Json.empty(204).addHeader(RawHeader.create(OUTCOME, state.name())));
    }

    /** For a running stream the answer is its state so far, and the ticket stays valid. */
    private CompletionStage<Optional<Delivery.State>> ask(Call call, MemberId id, String ticket, boolean running) {
        int nodeId = nodeOf(ticket);
        String target = Uri.create(PATH)
                .query(Query.create(Map.of(
                        "group",
                        id.group(),
                        "member",
                        id.name(),
                        "ticket",
                        ticket,
                        "running",
                        String.valueOf(running))))
                .toString();
        return client.send(nodeId, target, HttpRequest.POST(PATH), call.caller())
                .thenApply(response -> {
                    response.discardEntityBytes(call.system());
                    return response.getHeader(OUTCOME).map(header -> Delivery.State.valueOf(header.value()));
                })
                .toCompletableFuture()
                .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                .exceptionally(unreachable -> {
                    unanswered.add(nodeId);
                    return Optional.empty();
                });
    }

    private boolean isFromNode(Call call) {
        return PassedCall.principal(peers.callKey(peers.ownId()), call.request(), System.currentTimeMillis())
                .isPresent();
    }

    private synchronized void store(MemberId id, String ticket, Delivery delivery) {
        Map<String, Delivery> own = tickets.computeIfAbsent(id, _ -> new LinkedHashMap<>());
        own.put(ticket, delivery);
        trim(own, MAX_TICKETS_PER_MEMBER);
        trim(tickets, MAX_MEMBERS);
    }

    private synchronized Optional<Delivery> find(MemberId id, String ticket) {
        return Optional.ofNullable(tickets.get(id)).map(own -> own.get(ticket));
    }

    private synchronized Optional<Delivery> remove(MemberId id, String ticket) {
        return Optional.ofNullable(tickets.get(id)).map(own -> own.remove(ticket));
    }

    private static <K> void trim(Map<K, ?> map, int limit) {
        if (map.size() > limit) {
            map.remove(map.keySet().iterator().next());
        }
    }

    private static int nodeOf(String ticket) {
        return Integer.parseInt(ticket.substring(0, ticket.indexOf('_')));
    }
}
