package io.ottla.protocol.api.config;

import io.ottla.actors.config.alter.AlterationResult;
import io.ottla.actors.controller.Controller.BalanceDescribed;
import io.ottla.balance.BalanceText;
import io.ottla.protocol.api.ClusterView;
import io.ottla.protocol.api.Deadlines;
import io.ottla.protocol.api.LaterReply;
import io.ottla.protocol.api.Words;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.ApiKeys;

/** Serves the config resource through which clients see the balancer's plan and give it orders. */
final class BalanceResource {
    private BalanceResource() {}

    /** Fills the result with the controller's answer. The stage does not fail. */
    static CompletionStage<DescribeConfigsResult> describe(ClusterView cluster, DescribeConfigsResult result) {
        return cluster.broker()
                .controller()
                .describeBalance(Deadlines.UNTOLD)
                .exceptionally(failure -> new BalanceDescribed(
                        LaterReply.errorOf(ApiKeys.DESCRIBE_CONFIGS, failure), "", Optional.empty()))
                .thenApply(answer -> filled(result, answer));
    }

    private static DescribeConfigsResult filled(DescribeConfigsResult result, BalanceDescribed answer) {
        answer.status()
                .map(BalanceText::entries)
                .orElse(Map.of())
                .forEach((name, value) -> result.configs().add(ConfigEntries.readOnly(name, value)));
        return result.setErrorCode(answer.error().code()).setErrorMessage(Words.of(answer.error(), answer.message()));
    }

    /** The controller judges the order itself. */
    static AlterationResult change(ConfigAsked asked) {
        Map<String, Optional<String>> orders = new HashMap<>();
        asked.changes().forEach(change -> orders.put(change.name(), Optional.ofNullable(change.value())));
        return new AlterationResult.Accepted(orders);
    }
}
