package io.ottla.protocol.api.config;

import io.ottla.actors.config.alter.AlterationResult;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.actors.metadata.SecretReplacement;
import io.ottla.protocol.api.ClusterView;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;

/** Serves the config resource of the {@link NodeSecret}. A client can have the secret replaced, but never sees or chooses it. */
final class SecretRequests {
    private SecretRequests() {}

    static DescribeConfigsResult describe(ClusterView cluster, DescribeConfigsResult result) {
        SecretReplacement.of(cluster.image())
                .description()
                .forEach((name, value) -> result.configs().add(ConfigEntries.readOnly(name, value)));
        return result.setErrorMessage(null);
    }

    static AlterationResult change(ConfigAsked asked) {
        List<String> names =
                asked.changes().stream().map(ConfigAsked.Change::name).toList();
        return names.equals(List.of(SecretReplacement.REPLACE))
                ? new AlterationResult.Accepted(
                        Map.of(SecretReplacement.REPLACE, Optional.of(NodeSecret.draw(new SecureRandom()))))
                : ConfigDecision.refused(
                        "The cluster's secret can only be replaced: run 'ottla cluster secret --replace'.");
    }
}
