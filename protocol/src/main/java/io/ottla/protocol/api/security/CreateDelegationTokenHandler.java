package io.ottla.protocol.api.security;

import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.RequestContext;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.CreateDelegationTokenRequestData;
import org.apache.kafka.common.message.CreateDelegationTokenResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** CreateDelegationToken (KIP-48): issues a token for the caller, or for another owner (KIP-373). */
final class CreateDelegationTokenHandler
        implements ApiHandler<CreateDelegationTokenRequestData, CreateDelegationTokenResponseData> {
    private final Broker broker;

    CreateDelegationTokenHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.CREATE_DELEGATION_TOKEN, 1, 3);
    }

    @Override
    public void handle(
            RequestContext context,
            CreateDelegationTokenRequestData request,
            Reply<CreateDelegationTokenResponseData> reply) {
        KafkaPrincipal owner = request.ownerPrincipalName() == null
                        || request.ownerPrincipalName().isEmpty()
                ? context.caller().principal()
                : new KafkaPrincipal(
                        Objects.requireNonNullElse(request.ownerPrincipalType(), ""), request.ownerPrincipalName());
        SecurityRequests.answer(
                ApiKeys.CREATE_DELEGATION_TOKEN,
                () -> create(context, request, owner),
                error -> response(context, owner)
                        .setErrorCode(error.error().code())
                        .setIssueTimestampMs(DelegationTokens.NO_TIME)
                        .setExpiryTimestampMs(DelegationTokens.NO_TIME)
                        .setMaxTimestampMs(DelegationTokens.NO_TIME),
                reply);
    }

    private CompletionStage<CreateDelegationTokenResponseData> create(
            RequestContext context, CreateDelegationTokenRequestData request, KafkaPrincipal owner) {
        DelegationTokens tokens = new DelegationTokens(broker, access(broker, context), context);
        List<String> renewers = request.renewers().stream()
                .map(renewer -> renewer.principalType() + ":" + renewer.principalName())
                .toList();
        return tokens.create(owner.toString(), renewers, request.maxLifetimeMs())
                .thenApply(token -> response(context, owner)
                        .setTokenId(token.id())
                        .setHmac(tokens.hmac(token))
                        .setIssueTimestampMs(token.issueMs())
                        .setExpiryTimestampMs(token.expiryMs())
                        .setMaxTimestampMs(token.maxMs()));
    }

    private static CreateDelegationTokenResponseData response(RequestContext context, KafkaPrincipal owner) {
        CreateDelegationTokenResponseData response = new CreateDelegationTokenResponseData()
                .setPrincipalType(owner.getPrincipalType())
                .setPrincipalName(owner.getName());
        if (context.version() >= DelegationTokens.REQUESTER_SINCE) {
            KafkaPrincipal requester = context.caller().principal();
            response.setTokenRequesterPrincipalType(requester.getPrincipalType())
                    .setTokenRequesterPrincipalName(requester.getName());
        }
        return response;
    }
}
