package io.ottla.protocol.api.security;

import io.ottla.actors.access.Access;
import io.ottla.actors.access.Operation;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.RequestContext;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.message.AlterUserScramCredentialsRequestData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData;
import org.apache.kafka.common.message.AlterUserScramCredentialsResponseData.AlterUserScramCredentialsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiError;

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
                () -> alter(access(broker, context), users),
                error -> response(users, user -> error),
                reply);
    }

    private CompletionStage<AlterUserScramCredentialsResponseData> alter(
            Access access, List<CredentialAlterations> users) {
        SecurityRequests.requireOnCluster(access, Operation.ALTER);
        return SecurityRequests.commitEach(broker, users, CredentialAlterations::events, false)
                .thenApply(results -> response(users, results));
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
