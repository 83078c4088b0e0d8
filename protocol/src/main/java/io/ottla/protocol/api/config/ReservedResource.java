package io.ottla.protocol.api.config;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.config.alter.AlterationResult;
import io.ottla.actors.controller.state.balance.BalanceRun;
import io.ottla.actors.metadata.BrokerlessListing;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.protocol.api.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * A topic name that no topic can have, through whose settings clients reach what Kafka's protocol lacks. Reading needs DESCRIBE
 * on the cluster, and changing needs ALTER.
 *
 * @param reading what a reader does, for the message of a refusal
 * @param asksOtherNodes whether its description does, so that a request gets only one
 * @param changer empty if it can only be read
 */
record ReservedResource(
        Predicate<String> name,
        String reading,
        boolean asksOtherNodes,
        Describer describer,
        Optional<Changer> changer) {
    private static final List<ReservedResource> ALL = List.of(
            local(Links::isPath, "Reading links", LinkRequests::describe)
                    .changedBy("Changing links", LinkRequests::change),
            local(
                            NodeSecret.PLACE.name()::equals,
                            "Reading the state of the cluster's secret",
                            SecretRequests::describe)
                    .changedBy("Replacing the cluster's secret", (cluster, asked) -> SecretRequests.change(asked)),
            local(
                    BrokerlessListing.RESOURCE::equals,
                    "Listing the nodes without a broker",
                    BrokerlessResource::describe),
            local(PasswordResources.OLD::equals, "Listing old passwords", PasswordResources::describeOld),
            local(
                    name -> name.startsWith(PasswordResources.SALTS),
                    "Reading a user's salts",
                    PasswordResources::describeSalts),
            local(ReplicasResource::isNamed, "Counting a broker's replicas", ReplicasResource::describe),
            remote(DecommissionResource::isNamed, "Checking a decommission", DecommissionResource::describe),
            remote(BalanceRun.PLACE.name()::equals, "Reading the balancer's plan", BalanceResource::describe)
                    .changedBy("Giving orders to the balancer", (cluster, asked) -> BalanceResource.change(asked)));

    /** Fills a result that has the resource's name. The stage does not fail. */
    @FunctionalInterface
    interface Describer {
        CompletionStage<DescribeConfigsResult> describe(ClusterView cluster, DescribeConfigsResult result);
    }

    /** {@code doing} is for the message of a refusal. */
    record Changer(String doing, BiFunction<ClusterView, ConfigAsked, AlterationResult> judge) {
        AlterationResult change(ClusterView cluster, ConfigAsked asked) {
            return cluster.allows(Operation.ALTER, Resource.CLUSTER)
                    ? judge.apply(cluster, asked)
                    : new AlterationResult.Refused(
                            Errors.CLUSTER_AUTHORIZATION_FAILED, doing + " needs ALTER on the cluster.");
        }
    }

    static Optional<ReservedResource> of(ConfigResource resource) {
        return resource.type() == ConfigResource.Type.TOPIC
                ? ALL.stream().filter(one -> one.name.test(resource.name())).findFirst()
                : Optional.empty();
    }

    private static ReservedResource local(
            Predicate<String> name,
            String reading,
            BiFunction<ClusterView, DescribeConfigsResult, DescribeConfigsResult> fill) {
        return new ReservedResource(
                name,
                reading,
                false,
                (cluster, result) -> CompletableFuture.completedFuture(fill.apply(cluster, result)),
                Optional.empty());
    }

    private static ReservedResource remote(Predicate<String> name, String reading, Describer describer) {
        return new ReservedResource(name, reading, true, describer, Optional.empty());
    }

    private ReservedResource changedBy(String doing, BiFunction<ClusterView, ConfigAsked, AlterationResult> judge) {
        return new ReservedResource(name, reading, asksOtherNodes, describer, Optional.of(new Changer(doing, judge)));
    }

    CompletionStage<DescribeConfigsResult> describe(ClusterView cluster, DescribeConfigsResult result) {
        return cluster.allows(Operation.DESCRIBE, Resource.CLUSTER)
                ? describer.describe(cluster, result)
                : CompletableFuture.completedFuture(result.setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code())
                        .setErrorMessage(reading + " needs DESCRIBE on the cluster."));
    }
}
