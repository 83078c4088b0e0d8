package io.ottla.protocol.net;

import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.net.frames.ParsedRequest;
import io.ottla.protocol.net.frames.RequestFrame;
import io.ottla.protocol.net.responses.Exchange;
import io.ottla.protocol.net.responses.ResponseSender;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * Starts one connection's parsed requests in their order. A read is held until the writes before it are answered ({@link ServingOrder}).
 * Runs on the connection's event loop.
 */
final class RequestIntake {
    /** A request that is served once others are answered; none behind it is read until then. */
    private record Held(ParsedRequest.Call call, RequestFrame frame) {}

    private final RequestMetrics metrics;
    private final Connection connection;
    private final ResponseSender responses;
    private @Nullable Held held;

    RequestIntake(RequestMetrics metrics, Connection connection, ResponseSender responses) {
        this.metrics = metrics;
        this.connection = connection;
        this.responses = responses;
    }

    boolean isHolding() {
        return held != null;
    }

    /** Serves or holds the request. The caller keeps its reference to the frame. */
    void handle(ParsedRequest request, RequestFrame frame) {
        if (request instanceof ParsedRequest.Call call) {
            if (responses.owes(ServingOrder.writesBefore(call.api()))) {
                frame.retain();
                held = new Held(call, frame);
                metrics.requestQueued();
            } else {
                dispatch(call, frame);
            }
        } else if (request instanceof ParsedRequest.Answered answered) {
            open(answered, answered.responseVersion(), frame, true).complete(answered.response());
        }
    }

    /** Serves the request that was held, if what it waited for is answered. */
    void handleHeld() {
        Held due = held;
        if (due != null && !responses.owes(ServingOrder.writesBefore(due.call().api()))) {
            held = null;
            metrics.requestDequeued();
            try {
                dispatch(due.call(), due.frame());
            } finally {
                due.frame().release();
            }
        }
    }

    private void dispatch(ParsedRequest.Call call, RequestFrame frame) {
        short version = call.header().requestApiVersion();
        Exchange exchange = open(call, version, frame, call.wantsResponse());
        RequestContext context =
                RequestContext.arriving(version, call.header().clientId(), connection.caller(), connection, frame);
        // A client asks for the versions before its login, so that would count for another user.
        if (call.api() != ApiKeys.API_VERSIONS && !call.isFollowerFetch() && !connection.isOfCluster()) {
            exchange.countFor(connection.client().meter(context));
        }
        if (!RequestDispatcher.dispatch(call, context, exchange, frame)) {
            metrics.of(call.api()).failed();
            connection.closeAfterReplies();
        }
    }

    Exchange open(ParsedRequest request, short version, RequestFrame frame, boolean wantsResponse) {
        return responses.open(new Exchange.Request(
                request.api(),
                version,
                request.header().correlationId(),
                frame.length(),
                System.nanoTime(),
                wantsResponse,
                request instanceof ParsedRequest.Call call && call.isFollowerFetch()));
    }

    void releaseHeld() {
        Held unserved = held;
        if (unserved != null) {
            held = null;
            metrics.requestDequeued();
            unserved.frame().release();
        }
    }
}
