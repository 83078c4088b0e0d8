package io.ottla.protocol.api.security;

import io.ottla.actors.metadata.security.Token;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.RequestContext;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.message.DescribeDelegationTokenRequestData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData.DescribedDelegationToken;
import org.apache.kafka.common.message.DescribeDelegationTokenResponseData.DescribedDelegationTokenRenewer;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.internals.SecurityUtils;

/** DescribeDelegationToken (KIP-48): the tokens that the caller may see, with their HMACs. */
final class DescribeDelegationTokenHandler
        implements ApiHandler<DescribeDelegationTokenRequestData, DescribeDelegationTokenResponseData> {
    private final Broker broker;

    DescribeDelegationTokenHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.DESCRIBE_DELEGATION_TOKEN, 1, 3);
    }

    @Override
    public void handle(
            RequestContext context,
            DescribeDelegationTokenRequestData request,
            Reply<DescribeDelegationTokenResponseData> reply) {
        SecurityRequests.answer(
                ApiKeys.DESCRIBE_DELEGATION_TOKEN,
                () -> CompletableFuture.completedFuture(describe(context, request)),
                error -> new DescribeDelegationTokenResponseData()
                        .setErrorCode(error.error().code()),
                reply);
    }

    private DescribeDelegationTokenResponseData describe(
            RequestContext context, DescribeDelegationTokenRequestData request) {
        DelegationTokens tokens = new DelegationTokens(broker, access(broker, context), context);
        return new DescribeDelegationTokenResponseData()
                .setTokens(tokens.visible()
                        .filter(token -> request.owners() == null
                                || request.owners().stream()
                                        .anyMatch(owner ->
                                                token.managedBy(owner.principalType() + ":" + owner.principalName())))
                        .map(token -> described(token, context.version()).setHmac(tokens.hmac(token)))
                        .toList());
    }

    private static DescribedDelegationToken described(Token token, int version) {
        KafkaPrincipal owner = SecurityUtils.parseKafkaPrincipal(token.owner());
        DescribedDelegationToken described = new DescribedDelegationToken()
                .setTokenId(token.id())
                .setPrincipalType(owner.getPrincipalType())
                .setPrincipalName(owner.getName())
                .setIssueTimestamp(token.issueMs())
                .setExpiryTimestamp(token.expiryMs())
                .setMaxTimestamp(token.maxMs())
                .setRenewers(token.renewers().stream()
                        .map(SecurityUtils::parseKafkaPrincipal)
                        .map(renewer -> new DescribedDelegationTokenRenewer()
                                .setPrincipalType(renewer.getPrincipalType())
                                .setPrincipalName(renewer.getName()))
                        .toList());
        if (version >= DelegationTokens.REQUESTER_SINCE) {
            KafkaPrincipal requester = SecurityUtils.parseKafkaPrincipal(token.requester());
            described
                    .setTokenRequesterPrincipalType(requester.getPrincipalType())
                    .setTokenRequesterPrincipalName(requester.getName());
        }
        return described;
    }
}
