package io.ottla.protocol.api.config;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.config.alter.AlterationResult;
import io.ottla.actors.config.describe.ConfigSource;
import io.ottla.actors.controller.BalanceText;
import io.ottla.actors.controller.Controller.BalanceDescribed;
import io.ottla.actors.controller.state.balance.BalanceRun;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.Deadlines;
import io.ottla.protocol.api.LaterReply;
import io.ottla.protocol.api.Words;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** Serves the config resource through which clients see the balancer's plan and give it orders. */
final class BalanceResource {
    private BalanceResource() {}

    static boolean concerns(ConfigResource resource) {
        return resource.type() == ConfigResource.Type.TOPIC && resource.name().equals(BalanceRun.PLACE.name());
    }

    /** Fills the result with the controller's answer. The stage does not fail. */
    static CompletionStage<DescribeConfigsResult> describe(
            Broker broker, ClusterView cluster, DescribeConfigsResult result) {
        if (!cluster.allows(Operation.DESCRIBE, Resource.CLUSTER)) {
            return CompletableFuture.completedFuture(result.setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code())
                    .setErrorMessage("Reading the balancer's plan needs DESCRIBE on the cluster."));
        }
        return broker.controller()
                .describeBalance(Deadlines.UNTOLD)
                .exceptionally(failure -> new BalanceDescribed(
                        LaterReply.errorOf(ApiKeys.DESCRIBE_CONFIGS, failure), "", Optional.empty()))
                .thenApply(answer -> filled(result, answer));
    }

    private static DescribeConfigsResult filled(DescribeConfigsResult result, BalanceDescribed answer) {
        answer.status()
                .map(BalanceText::entries)
                .orElse(Map.of())
                .forEach((name, value) -> result.configs()
                        .add(new DescribeConfigsResourceResult()
                                .setName(name)
                                .setValue(value)
                                .setReadOnly(true)
                                .setConfigSource(ConfigSource.DYNAMIC_TOPIC.id())));
        return result.setErrorCode(answer.error().code()).setErrorMessage(Words.of(answer.error(), answer.message()));
    }

    /** The controller judges the order itself. */
    static AlterationResult change(ClusterView cluster, ConfigAsked asked) {
        if (!cluster.allows(Operation.ALTER, Resource.CLUSTER)) {
            return new AlterationResult.Refused(
                    Errors.CLUSTER_AUTHORIZATION_FAILED, "Giving orders to the balancer needs ALTER on the cluster.");
        }
        Map<String, Optional<String>> orders = new HashMap<>();
        asked.changes().forEach(change -> orders.put(change.name(), Optional.ofNullable(change.value())));
        return new AlterationResult.Accepted(orders);
    }
}
