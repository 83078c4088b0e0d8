package io.ottla.protocol.api.security;

import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.RequestContext;
import org.apache.kafka.common.message.RenewDelegationTokenRequestData;
import org.apache.kafka.common.message.RenewDelegationTokenResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** RenewDelegationToken (KIP-48): extends a token, up to its maximum lifetime. */
final class RenewDelegationTokenHandler
        implements ApiHandler<RenewDelegationTokenRequestData, RenewDelegationTokenResponseData> {
    private final Broker broker;

    RenewDelegationTokenHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.RENEW_DELEGATION_TOKEN, 1, 2);
    }

    @Override
    public void handle(
            RequestContext context,
            RenewDelegationTokenRequestData request,
            Reply<RenewDelegationTokenResponseData> reply) {
        SecurityRequests.answer(
                ApiKeys.RENEW_DELEGATION_TOKEN,
                () -> new DelegationTokens(broker, access(broker, context), context)
                        .renew(request.hmac(), request.renewPeriodMs())
                        .thenApply(expiryMs -> new RenewDelegationTokenResponseData().setExpiryTimestampMs(expiryMs)),
                error -> new RenewDelegationTokenResponseData()
                        .setErrorCode(error.error().code())
                        .setExpiryTimestampMs(DelegationTokens.NO_TIME),
                reply);
    }
}
