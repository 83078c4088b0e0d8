package io.ottla.protocol.api.security;

import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.RequestContext;
import org.apache.kafka.common.message.ExpireDelegationTokenRequestData;
import org.apache.kafka.common.message.ExpireDelegationTokenResponseData;
import org.apache.kafka.common.protocol.ApiKeys;

/** ExpireDelegationToken (KIP-48): ends a token at once or after a period. */
final class ExpireDelegationTokenHandler
        implements ApiHandler<ExpireDelegationTokenRequestData, ExpireDelegationTokenResponseData> {
    private final Broker broker;

    ExpireDelegationTokenHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.EXPIRE_DELEGATION_TOKEN, 1, 2);
    }

    @Override
    public void handle(
            RequestContext context,
            ExpireDelegationTokenRequestData request,
            Reply<ExpireDelegationTokenResponseData> reply) {
        SecurityRequests.answer(
                ApiKeys.EXPIRE_DELEGATION_TOKEN,
                () -> new DelegationTokens(broker, access(broker, context), context)
                        .expireIn(request.hmac(), request.expiryTimePeriodMs())
                        .thenApply(expiryMs -> new ExpireDelegationTokenResponseData().setExpiryTimestampMs(expiryMs)),
                error -> new ExpireDelegationTokenResponseData()
                        .setErrorCode(error.error().code())
                        .setExpiryTimestampMs(DelegationTokens.NO_TIME),
                reply);
    }
}
