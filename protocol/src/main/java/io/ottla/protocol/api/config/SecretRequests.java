package io.ottla.protocol.api.config;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.config.alter.AlterationResult;
import io.ottla.actors.config.describe.ConfigSource;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.actors.metadata.SecretReplacement;
import io.ottla.protocol.api.ClusterView;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.Errors;

/** Serves the config resource of the {@link NodeSecret}. A client can have the secret replaced, but never sees or chooses it. */
final class SecretRequests {
    private SecretRequests() {}

    static boolean concerns(ConfigResource resource) {
        return resource.type() == ConfigResource.Type.TOPIC && resource.name().equals(NodeSecret.PLACE.name());
    }

    static DescribeConfigsResult describe(ClusterView cluster, DescribeConfigsResult result) {
        if (!cluster.allows(Operation.DESCRIBE, Resource.CLUSTER)) {
            return result.setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code())
                    .setErrorMessage("Reading the state of the cluster's secret needs DESCRIBE on the cluster.");
        }
        SecretReplacement.of(cluster.image())
                .description()
                .forEach((name, value) -> result.configs()
                        .add(new DescribeConfigsResourceResult()
                                .setName(name)
                                .setValue(value)
                                .setReadOnly(true)
                                .setConfigSource(ConfigSource.DYNAMIC_TOPIC.id())));
        return result.setErrorMessage(null);
    }

    static AlterationResult change(ClusterView cluster, ConfigAsked asked) {
        if (!cluster.allows(Operation.ALTER, Resource.CLUSTER)) {
            return new AlterationResult.Refused(
                    Errors.CLUSTER_AUTHORIZATION_FAILED, "Replacing the cluster's secret needs ALTER on the cluster.");
        }
        List<String> names =
                asked.changes().stream().map(ConfigAsked.Change::name).toList();
        return names.equals(List.of(SecretReplacement.REPLACE))
                ? new AlterationResult.Accepted(
                        Map.of(SecretReplacement.REPLACE, Optional.of(NodeSecret.draw(new SecureRandom()))))
                : ConfigDecision.refused(
                        "The cluster's secret can only be replaced: run 'ottla cluster secret --replace'.");
    }
}
