package io.ottla.protocol.net;

import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.net.frames.ParsedRequest;
import io.ottla.protocol.net.frames.RequestFrame;
import io.ottla.protocol.net.responses.Exchange;
import java.nio.ByteBuffer;
import java.util.Optional;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes a request to its handler. An exception in the handler fails only that request. */
final class RequestDispatcher {
    private static final Logger LOG = LoggerFactory.getLogger(RequestDispatcher.class);

    private RequestDispatcher() {}

    /**
     * Lets the handler answer the exchange.
     *
     * @return whether the request will be answered; if not, its connection must be closed
     */
    static boolean dispatch(ParsedRequest.Call call, RequestContext context, Exchange exchange, RequestFrame frame) {
        try {
            RepeatedNames.drop(call.body());
            handlerOf(call).handle(context, call.body(), exchange);
            return true;
        } catch (RuntimeException failure) {
            LOG.error(
                    "handling a request failed apiKey={} version={} connection={}",
                    call.api(),
                    context.version(),
                    context.connection().id(),
                    failure);
            Optional<ApiMessage> error = errorResponse(
                    frame, new UnknownServerException("the request failed on the broker; its log says why"));
            error.ifPresent(exchange::fail);
            return exchange.isAnswered();
        }
    }

    // The parser has read the body by the message type of this very handler's API.
    @SuppressWarnings("unchecked")
    private static ApiHandler<ApiMessage, ApiMessage> handlerOf(ParsedRequest.Call call) {
        return (ApiHandler<ApiMessage, ApiMessage>) call.handler();
    }

    /** Kafka's request classes know how to say "failed" in each API; they need the request read a second time. */
    static Optional<ApiMessage> errorResponse(RequestFrame frame, Throwable error) {
        ByteBuffer bytes = frame.bytes();
        RequestHeader header = RequestHeader.parse(bytes);
        ByteBufferAccessor body = new ByteBufferAccessor(bytes);
        AbstractResponse response = AbstractRequest.parseRequest(header.apiKey(), header.apiVersion(), body)
                .request
                .getErrorResponse(error);
        return Optional.ofNullable(response).map(AbstractResponse::data);
    }
}
