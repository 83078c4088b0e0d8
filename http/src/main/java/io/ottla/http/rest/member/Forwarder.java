package io.ottla.http.rest.member;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import akka.util.ByteString;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.fairness.Shares;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.peer.PeerClient;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Forwards a call to the node that owns its member. The caller's credentials stay on this node. */
record Forwarder(PeerClient client, Shares open) {
    /** A stream and one more call for each member of another node. */
    private static final int MAX_OPEN = 1_024;

    private static final Set<String> FORWARDED_HEADERS = Set.of("accept", "last-event-id");
    private static final int NOT_TRUSTED = 50303;

    Forwarder(PeerClient client) {
        this(client, new Shares(MAX_OPEN));
    }

    /** The owner's response; fails if the owner was not reached. Users have shares of the connections to other nodes (safety rule X3). */
    CompletionStage<HttpResponse> forward(Call call, ByteString body, int nodeId, List<HttpHeader> more) {
        String principal = Caller.principal(call.caller());
        synchronized (open) {
            if (!open.tryTake(principal)) {
                LimitRefusals.HTTP_CALLS.add();
                return CompletableFuture.completedFuture(HttpError.coded(
                                MemberErrors.UNAVAILABLE,
                                "Too many of your calls are waiting for other nodes; retry the request")
                        .response());
            }
        }
        CompletionStage<?> sent = call.exchange().delivery().finished();
        CompletionStage<HttpResponse> response =
                CompletableFuture.completedFuture(call).thenCompose(same -> send(call, body, nodeId, more));
        // A response holds its connection until it has been passed on.
        response.thenCompose(answer -> sent).whenComplete((done, failure) -> {
            synchronized (open) {
                open.add(principal, -1);
            }
        });
        return response;
    }

    private CompletionStage<HttpResponse> send(Call call, ByteString body, int nodeId, List<HttpHeader> more) {
        HttpRequest received = call.request();
        String target = received.getUri().toRelative().toString();
        List<HttpHeader> headers = headers(call);
        headers.addAll(more);
        HttpRequest request = HttpRequest.create()
                .withMethod(received.method())
                .withHeaders(headers)
                .withEntity(HttpEntities.create(received.entity().getContentType(), body));
        return received.getAttribute(AttributeKeys.webSocketUpgrade)
                .map(upgrade -> client.socket(nodeId, target, headers, call, upgrade))
                .orElseGet(() -> client.send(nodeId, target, request, call.caller()))
                .thenApply(response -> checked(call, response, nodeId));
    }

    private static HttpResponse checked(Call call, HttpResponse response, int nodeId) {
        if (response.status().intValue() == MemberErrors.MISDIRECTED) {
            response.discardEntityBytes(call.system());
            throw new IllegalStateException(
                    "its address leads to another node, or it cannot call this node back; check ottla.http.advertised.url");
        }
        if (response.status().equals(StatusCodes.UNAUTHORIZED)) {
            response.discardEntityBytes(call.system());
            return HttpError.coded(
                            NOT_TRUSTED,
                            "Node " + nodeId
                                    + " owns this consumer instance and refused the forwarded call; the nodes' clocks must agree to a minute")
                    .response();
        }
        return response;
    }

    private static List<HttpHeader> headers(Call call) {
        List<HttpHeader> headers = new ArrayList<>();
        call.request().getHeaders().forEach(header -> {
            if (FORWARDED_HEADERS.contains(header.lowercaseName())) {
                headers.add(header);
            }
        });
        URI base = URI.create(call.baseUri());
        headers.add(RawHeader.create(
                "Forwarded",
                "proto=" + base.getScheme() + ";host=\"" + base.getRawAuthority() + "\";prefix=\"" + base.getRawPath()
                        + "\""));
        return headers;
    }
}
