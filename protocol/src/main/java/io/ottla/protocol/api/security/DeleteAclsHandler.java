package io.ottla.protocol.api.security;

import io.ottla.actors.metadata.security.Acl;
import io.ottla.actors.metadata.security.Acls;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.RequestContext;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsResponseData.DeleteAclsFilterResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DeleteAclsResponse;

/** DeleteAcls (KIP-140): deletes the ACLs that match any of the filters, and lists them for each filter. */
final class DeleteAclsHandler implements ApiHandler<DeleteAclsRequestData, DeleteAclsResponseData> {
    private static final int MAX_MATCHES = 100_000;

    private final Broker broker;

    DeleteAclsHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.DELETE_ACLS, 1, 3);
    }

    @Override
    public void handle(RequestContext context, DeleteAclsRequestData request, Reply<DeleteAclsResponseData> reply) {
        SecurityRequests.answer(
                ApiKeys.DELETE_ACLS,
                () -> {
                    AclRequests.requireAlterable(broker, access(broker, context));
                    return SecurityRequests.latest(broker).thenCompose(security -> delete(security.acls(), request));
                },
                error -> new DeleteAclsResponseData()
                        .setFilterResults(Collections.nCopies(request.filters().size(), result(error))),
                reply);
    }

    private CompletionStage<DeleteAclsResponseData> delete(Acls acls, DeleteAclsRequestData request) {
        List<List<Acl>> byFilter = new ArrayList<>();
        List<Acl> all = new ArrayList<>();
        for (DeleteAclsFilter filter : request.filters()) {
            List<Acl> matching = AclRequests.matching(acls, AclRequests.filter(filter));
            byFilter.add(matching);
            all.addAll(matching);
            SecurityRequests.require(
                    all.size() <= MAX_MATCHES,
                    "The filters match more than " + MAX_MATCHES + " ACLs: use narrower ones.");
        }
        // A large request takes several commits. No DENY may go before the ALLOW that it restricts.
        all.sort(Comparator.comparing(acl -> acl.permission() == AclPermissionType.DENY));
        return SecurityRequests.commitEach(broker, all, acl -> List.of(new SecurityEvent.AclDeleted(acl)), false)
                .thenApply(results -> new DeleteAclsResponseData()
                        .setFilterResults(byFilter.stream()
                                .map(matching -> deleted(matching, results))
                                .toList()));
    }

    private static DeleteAclsFilterResult deleted(List<Acl> matching, Function<Acl, ApiError> results) {
        return result(ApiError.NONE)
                .setMatchingAcls(matching.stream()
                        .map(acl -> DeleteAclsResponse.matchingAcl(acl.binding(), results.apply(acl)))
                        .toList());
    }

    private static DeleteAclsFilterResult result(ApiError error) {
        return new DeleteAclsFilterResult().setErrorCode(error.error().code()).setErrorMessage(error.message());
    }
}
