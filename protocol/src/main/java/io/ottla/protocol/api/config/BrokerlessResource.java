package io.ottla.protocol.api.config;

import io.ottla.actors.metadata.BrokerlessListing;
import io.ottla.protocol.api.ClusterView;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;

/** Serves the {@link BrokerlessListing}. */
final class BrokerlessResource {
    private BrokerlessResource() {}

    static DescribeConfigsResult describe(ClusterView cluster, DescribeConfigsResult result) {
        cluster.image()
                .brokerless()
                .forEach((id, node) -> result.configs()
                        .add(ConfigEntries.readOnly(
                                Integer.toString(id), BrokerlessListing.of(node).text())));
        return result.setErrorMessage(null);
    }
}
