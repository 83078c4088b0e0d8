package io.ottla.protocol.api.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.security.Acl;
import io.ottla.actors.metadata.security.AclPattern;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.protocol.Sizes;
import io.ottla.protocol.api.TestBroker;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.message.CreateAclsRequestData;
import org.apache.kafka.common.message.CreateAclsResponseData;
import org.apache.kafka.common.message.DeleteAclsRequestData;
import org.apache.kafka.common.message.DeleteAclsRequestData.DeleteAclsFilter;
import org.apache.kafka.common.message.DeleteAclsResponseData;
import org.apache.kafka.common.message.DescribeAclsRequestData;
import org.apache.kafka.common.message.DescribeAclsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AclHandlersTest {
    private final TestBroker node = TestBroker.start().withOrders(List.of(1));

    @Test
    void tellsThatThereIsNoAuthorizer() {
        DescribeAclsResponseData answer = describe();

        assertThat(answer.errorCode()).isEqualTo(Errors.SECURITY_DISABLED.code());
        assertThat(answer.errorMessage()).isEqualTo("No Authorizer is configured on the broker");
        assertThat(create().results())
                .extracting(CreateAclsResponseData.AclCreationResult::errorCode)
                .containsExactly(Errors.SECURITY_DISABLED.code(), Errors.SECURITY_DISABLED.code());
        assertThat(delete().filterResults())
                .extracting(DeleteAclsResponseData.DeleteAclsFilterResult::errorCode)
                .containsExactly(Errors.SECURITY_DISABLED.code());
    }

    @Test
    void refusesCallersWhoMayNotDescribeTheCluster() {
        node.denying(Operation.DESCRIBE, Resource.CLUSTER);

        assertThat(describe().errorCode()).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED.code());
    }

    @Test
    void refusesCallersWhoMayNotAlterTheCluster() {
        node.denying(Operation.ALTER, Resource.CLUSTER);

        assertThat(create().results().get(0).errorCode()).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED.code());
        assertThat(delete().filterResults().get(0).errorCode()).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED.code());
    }

    /** An ACL counts once for each filter that matches it, as the response lists it for each. */
    @Test
    void deletesNothingWhenTheFiltersMatchTooMany() throws Exception {
        int acls = 100;
        node.with("authorizer.class.name", "kafka.security.authorizer.AclAuthorizer")
                .with("super.users", "User:ANONYMOUS");
        node.publish(new MetadataEvent.ClusterLevelRaised(5));
        Sizes.ofLimit("api.security.DeleteAclsHandler", "MAX_MATCHES", (matches, within) -> {
            for (int user = 0; user < acls; user++) {
                allowReading("User:" + user);
            }
            DeleteAclsRequestData request = new DeleteAclsRequestData();
            request.filters().addAll(Collections.nCopies(matches / acls, filter(null)));
            request.filters().addAll(Collections.nCopies(matches % acls, filter("User:0")));

            var results =
                    node.ask(new DeleteAclsHandler(node.broker()), 3, request).filterResults();

            assertThat(results.stream()
                            .map(result -> Errors.forCode(result.errorCode()))
                            .distinct())
                    .as("%d matches", matches)
                    .containsExactly(within ? Errors.NONE : Errors.INVALID_REQUEST);
            assertThat(results.stream()
                            .mapToInt(result -> result.matchingAcls().size())
                            .sum())
                    .isEqualTo(within ? matches : 0);
            assertThat(node.image().security().acls().stream()).hasSize(within ? 0 : acls);
        });
    }

    private Errors denyAGroup() {
        CreateAclsRequestData request = new CreateAclsRequestData();
        request.creations()
                .add(new CreateAclsRequestData.AclCreation()
                        .setResourceType(ResourceType.TOPIC.code())
                        .setResourceName("orders")
                        .setResourcePatternType(PatternType.LITERAL.code())
                        .setPrincipal("Group:temps")
                        .setHost("*")
                        .setOperation(AclOperation.READ.code())
                        .setPermissionType(AclPermissionType.DENY.code()));
        return Errors.forCode(node.ask(new CreateAclsHandler(node.broker()), 3, request)
                .results()
                .get(0)
                .errorCode());
    }

    private void allowReading(String principal) {
        AclPattern orders = new AclPattern(ResourceType.TOPIC, "orders", PatternType.LITERAL);
        Acl acl = new Acl(orders, principal, "*", AclOperation.READ, AclPermissionType.ALLOW);
        node.publish(new MetadataEvent.SecurityChanged(new SecurityEvent.AclCreated(acl)));
    }

    private static DeleteAclsFilter filter(@Nullable String principal) {
        return new DeleteAclsFilter()
                .setResourceTypeFilter(ResourceType.TOPIC.code())
                .setResourceNameFilter("orders")
                .setPatternTypeFilter(PatternType.LITERAL.code())
                .setPrincipalFilter(principal)
                .setHostFilter("*")
                .setOperation(AclOperation.READ.code())
                .setPermissionType(AclPermissionType.ALLOW.code());
    }

    private DescribeAclsResponseData describe() {
        return node.ask(new DescribeAclsHandler(node.broker()), 3, new DescribeAclsRequestData());
    }

    private CreateAclsResponseData create() {
        CreateAclsRequestData request = new CreateAclsRequestData();
        request.setCreations(List.of(new CreateAclsRequestData.AclCreation(), new CreateAclsRequestData.AclCreation()));
        return node.ask(new CreateAclsHandler(node.broker()), 3, request);
    }

    private DeleteAclsResponseData delete() {
        DeleteAclsRequestData request = new DeleteAclsRequestData();
        request.setFilters(List.of(new DeleteAclsFilter()));
        return node.ask(new DeleteAclsHandler(node.broker()), 3, request);
    }
}
