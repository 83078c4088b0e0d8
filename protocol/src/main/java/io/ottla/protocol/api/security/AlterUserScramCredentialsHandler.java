package io.ottla.protocol.api.security;

import io.ottla.actors.access.Authorizers;
import io.ottla.actors.access.Operation;
import io.ottla.actors.controller.state.ClusterLevel;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.metadata.security.SecurityImage;
import io.ottla.actors.metadata.security.UserRules;
import io.ottla.actors.reply.Reply;
import io.ottla.limits.level.Capability;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.RequestContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** AlterUserScramCredentials (KIP-554): sets and deletes passwords, with one result for each user. */
final class AlterUserScramCredentialsHandler
        implements ApiHandler<AlterUserScramCredentialsRequestData, AlterUserScramCredentialsResponseData> {
    private final Broker broker;

    AlterUserScramCredentialsHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.ALTER_USER_SCRAM_CREDENTIALS, 0, 0);
    }

    @Override
    public void handle(
            RequestContext context,
            AlterUserScramCredentialsRequestData request,
            Reply<AlterUserScramCredentialsResponseData> reply) {
        List<CredentialAlterations> users = CredentialAlterations.of(request);
        SecurityRequests.answer(
                ApiKeys.ALTER_USER_SCRAM_CREDENTIALS,
                () -> alter(context, users),
                error -> response(users, user -> error),
                reply);
    }

    private CompletionStage<AlterUserScramCredentialsResponseData> alter(
            RequestContext context, List<CredentialAlterations> users) {
        SecurityRequests.requireOnCluster(access(broker, context), Operation.ALTER);
        KafkaPrincipal own = context.caller().principal();
        // On a plaintext listener, the console's client has no login and names its user by a voucher.
        KafkaPrincipal caller = own.equals(KafkaPrincipal.ANONYMOUS) ? context.user(broker) : own;
        CompletionStage<SecurityImage> known = users.stream().anyMatch(CredentialAlterations::keepsOld)
                ? SecurityRequests.latest(broker)
                : CompletableFuture.completedFuture(broker.metadata().image().security());
        UserRules rules = Authorizers.userRules(broker.settings().get());
        return known.thenCompose(security ->
                        SecurityRequests.commitEach(broker, users, one -> events(rules, security, caller, one), false))
                .thenApply(results -> response(users, results));
    }

    private List<SecurityEvent> events(
            UserRules rules, SecurityImage security, KafkaPrincipal caller, CredentialAlterations change) {
        rules.whyNotChange(security, caller, change.user()).ifPresent(refusal -> {
            throw new ClusterAuthorizationException(refusal);
        });
        if (change.keepsOld() && !broker.metadata().image().allows(Capability.OLD_PASSWORDS)) {
            // The controller may be of a release that would end the old password at once.
            throw new UnsupportedVersionException(ClusterLevel.TOO_LOW_FOR_OLD_PASSWORDS);
        }
        return change.events(security, broker.clock().millis());
    }

    private static AlterUserScramCredentialsResponseData response(
            List<CredentialAlterations> users, Function<CredentialAlterations, ApiError> results) {
        AlterUserScramCredentialsResponseData response = new AlterUserScramCredentialsResponseData();
        for (CredentialAlterations one : users) {
            ApiError error = results.apply(one);
            response.results()
                    .add(new AlterUserScramCredentialsResult()
                            .setUser(one.user())
                            .setErrorCode(error.error().code())
                            .setErrorMessage(error.message()));
        }
        return response;
    }
}
