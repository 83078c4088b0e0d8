package io.ottla.protocol.api;

import io.ottla.actors.reply.Reply;
import java.util.List;
import org.apache.kafka.common.message.SaslAuthenticateResponseData;
import org.apache.kafka.common.message.SaslHandshakeResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/** Advertises a SASL API and refuses its requests where no login is in progress. Logins never reach a handler. */
record SaslRefusal(ApiVersionRange versions, ApiMessage response) implements ApiHandler<ApiMessage, ApiMessage> {
    /** The handlers of SaslHandshake and SaslAuthenticate. */
    static List<ApiHandler<?, ?>> handlers() {
        short error = Errors.ILLEGAL_SASL_STATE.code();
        return List.of(
                new SaslRefusal(
                        ApiVersionRange.of(ApiKeys.SASL_HANDSHAKE, 0, 1),
                        new SaslHandshakeResponseData().setErrorCode(error)),
                new SaslRefusal(
                        ApiVersionRange.of(ApiKeys.SASL_AUTHENTICATE, 0, 2),
                        new SaslAuthenticateResponseData()
                                .setErrorCode(error)
                                .setErrorMessage("No SASL login is in progress on this connection")));
    }

    @Override
    public void handle(RequestContext context, ApiMessage request, Reply<ApiMessage> reply) {
        reply.complete(response);
    }
}
