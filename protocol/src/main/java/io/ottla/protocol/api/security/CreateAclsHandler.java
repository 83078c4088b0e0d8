package io.ottla.protocol.api.security;

import io.ottla.actors.access.Access;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.RequestContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsRequestData.AclCreation;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.CreateAclsResponseData.AclCreationResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiError;

/** CreateAcls (KIP-140). Creating an ACL that exists succeeds and changes nothing. */
final class CreateAclsHandler implements ApiHandler<CreateAclsRequestData, CreateAclsResponseData> {
    private final Broker broker;

    CreateAclsHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.CREATE_ACLS, 1, 3);
    }

    @Override
    public void handle(RequestContext context, CreateAclsRequestData request, Reply<CreateAclsResponseData> reply) {
        SecurityRequests.answer(
                ApiKeys.CREATE_ACLS,
                () -> create(access(broker, context), request),
                error -> response(request, creation -> error),
                reply);
    }

    private CompletionStage<CreateAclsResponseData> create(Access access, CreateAclsRequestData request) {
        AclRequests.requireAlterable(broker, access);
        // A large request takes several commits. No ALLOW may be in force before the DENY that restricts it.
        List<AclCreation> denialsFirst = new ArrayList<>(request.creations());
        denialsFirst.sort(Comparator.comparing(creation -> creation.permissionType() != AclPermissionType.DENY.code()));
        return SecurityRequests.commitEach(
                        broker,
                        denialsFirst,
                        creation -> List.of(new SecurityEvent.AclCreated(AclRequests.acl(creation))),
                        false)
                .thenApply(results -> response(request, results));
    }

    private static CreateAclsResponseData response(
            CreateAclsRequestData request, Function<AclCreation, ApiError> results) {
        return new CreateAclsResponseData()
                .setResults(request.creations().stream()
                        .map(results)
                        .map(error -> new AclCreationResult()
                                .setErrorCode(error.error().code())
                                .setErrorMessage(error.message()))
                        .toList());
    }
}
