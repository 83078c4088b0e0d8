package io.ottla.protocol.api.config;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.config.describe.ConfigSource;
import io.ottla.actors.metadata.BrokerlessListing;
import io.ottla.protocol.api.ClusterView;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.Errors;

/** Serves the {@link BrokerlessListing}. */
final class BrokerlessResource {
    private BrokerlessResource() {}

    static boolean concerns(ConfigResource resource) {
        return resource.type() == ConfigResource.Type.TOPIC && resource.name().equals(BrokerlessListing.RESOURCE);
    }

    static DescribeConfigsResult describe(ClusterView cluster, DescribeConfigsResult result) {
        if (!cluster.allows(Operation.DESCRIBE, Resource.CLUSTER)) {
            return result.setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code())
                    .setErrorMessage("Listing the nodes without a broker needs DESCRIBE on the cluster.");
        }
        cluster.image()
                .brokerless()
                .forEach((id, node) -> result.configs()
                        .add(new DescribeConfigsResourceResult()
                                .setName(Integer.toString(id))
                                .setValue(BrokerlessListing.of(node).text())
                                .setReadOnly(true)
                                .setConfigSource(ConfigSource.DYNAMIC_TOPIC.id())));
        return result.setErrorMessage(null);
    }
}
