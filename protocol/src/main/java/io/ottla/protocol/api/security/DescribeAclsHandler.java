package io.ottla.protocol.api.security;

import io.ottla.actors.access.Access;
import io.ottla.actors.access.Operation;
import io.ottla.actors.metadata.security.Acl;
import io.ottla.actors.metadata.security.Acls;
import io.ottla.actors.reply.Reply;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ApiHandler;
import io.ottla.protocol.api.ApiVersionRange;
import io.ottla.protocol.api.RequestContext;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeAclsResponse;

/** DescribeAcls (KIP-140): the ACLs that match a filter. */
final class DescribeAclsHandler implements ApiHandler<DescribeAclsRequestData, DescribeAclsResponseData> {
    private final Broker broker;

    DescribeAclsHandler(Broker broker) {
        this.broker = broker;
    }

    @Override
    public ApiVersionRange versions() {
        return ApiVersionRange.of(ApiKeys.DESCRIBE_ACLS, 1, 3);
    }

    @Override
    public void handle(RequestContext context, DescribeAclsRequestData request, Reply<DescribeAclsResponseData> reply) {
        SecurityRequests.answer(
                ApiKeys.DESCRIBE_ACLS,
                () -> CompletableFuture.completedFuture(describe(access(broker, context), request)),
                error -> new DescribeAclsResponseData()
                        .setErrorCode(error.error().code())
                        .setErrorMessage(error.message()),
                reply);
    }

    private DescribeAclsResponseData describe(Access access, DescribeAclsRequestData request) {
        SecurityRequests.requireOnCluster(access, Operation.DESCRIBE);
        Acls acls = broker.authorizer()
                .acls()
                .orElseThrow(() -> new SecurityDisabledException("No Authorizer is configured on the broker"));
        List<AclBinding> found = AclRequests.matching(acls, AclRequests.filter(request)).stream()
                .map(Acl::binding)
                .toList();
        return new DescribeAclsResponseData().setResources(DescribeAclsResponse.aclsResources(found));
    }
}
