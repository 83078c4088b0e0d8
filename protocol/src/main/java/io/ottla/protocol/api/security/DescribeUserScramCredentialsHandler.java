package io.ottla.protocol.api.security;

import io.ottla.actors.access.Access;
import io.ottla.actors.access.Operation;
import io.ottla.actors.metadata.security.SecurityImage;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.Repeated;
import io.ottla.protocol.api.RequestContext;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsRequestData.UserName;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.CredentialInfo;
import org.apache.kafka.common.message.DescribeUserScramCredentialsResponseData.DescribeUserScramCredentialsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.scram.internals.ScramMechanism;

/** DescribeUserScramCredentials (KIP-554): the mechanisms and iteration counts of users, never their keys. */
final class DescribeUserScramCredentialsHandler
        implements ApiHandler<DescribeUserScramCredentialsRequestData, DescribeUserScramCredentialsResponseData> {
    private final Broker broker;

    DescribeUserScramCredentialsHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS, 0, 0);
    }

    @Override
    public void handle(
            RequestContext context,
            DescribeUserScramCredentialsRequestData request,
            Reply<DescribeUserScramCredentialsResponseData> reply) {
        SecurityRequests.answer(
                ApiKeys.DESCRIBE_USER_SCRAM_CREDENTIALS,
                () -> CompletableFuture.completedFuture(describe(access(broker, context), request)),
                error -> new DescribeUserScramCredentialsResponseData()
                        .setErrorCode(error.error().code())
                        .setErrorMessage(error.message()),
                reply);
    }

    private DescribeUserScramCredentialsResponseData describe(
            Access access, DescribeUserScramCredentialsRequestData request) {
        SecurityRequests.requireOnCluster(access, Operation.DESCRIBE);
        SecurityImage security = broker.metadata().image().security();
        List<String> names = request.users() == null || request.users().isEmpty()
                ? security.users().keySet().stream().sorted().toList()
                : request.users().stream().map(UserName::name).toList();
        Set<String> repeated = Repeated.names(names, Function.identity());
        return new DescribeUserScramCredentialsResponseData()
                .setResults(names.stream()
                        .distinct()
                        .map(name -> result(security, name, repeated.contains(name)))
                        .toList());
    }

    private static DescribeUserScramCredentialsResult result(SecurityImage security, String user, boolean repeated) {
        DescribeUserScramCredentialsResult result = new DescribeUserScramCredentialsResult().setUser(user);
        if (repeated) {
            return result.setErrorCode(Errors.DUPLICATE_RESOURCE.code())
                    .setErrorMessage(
                            "Cannot describe SCRAM credentials for the same user twice in a single request: " + user);
        }
        if (!security.users().containsKey(user)) {
            return result.setErrorCode(Errors.RESOURCE_NOT_FOUND.code())
                    .setErrorMessage("Attempt to describe a user credential that does not exist: " + user);
        }
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            security.credential(user, mechanism)
                    .ifPresent(keys -> result.credentialInfos()
                            .add(new CredentialInfo()
                                    .setMechanism(mechanism.type())
                                    .setIterations(keys.iterations())));
        }
        return result;
    }
}
