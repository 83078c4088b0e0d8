package io.ottla.protocol.api.config;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.config.describe.ConfigSource;
import io.ottla.actors.metadata.ReplicaListing;
import io.ottla.protocol.api.ClusterView;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.protocol.Errors;

/** Serves the {@link ReplicaListing}. */
final class ReplicasResource {
    private static final Pattern NAME = Pattern.compile(ReplicaListing.RESOURCE + "\\d{1,10}");

    private ReplicasResource() {}

    static boolean concerns(ConfigResource resource) {
        return resource.type() == ConfigResource.Type.TOPIC
                && NAME.matcher(resource.name()).matches()
                && broker(resource) <= Integer.MAX_VALUE;
    }

    static DescribeConfigsResult describe(ClusterView cluster, ConfigResource resource, DescribeConfigsResult result) {
        if (!cluster.allows(Operation.DESCRIBE, Resource.CLUSTER)) {
            return result.setErrorCode(Errors.CLUSTER_AUTHORIZATION_FAILED.code())
                    .setErrorMessage("Counting a broker's replicas needs DESCRIBE on the cluster.");
        }
        ReplicaListing listing = ReplicaListing.of(cluster.image(), (int) broker(resource), cluster::listsTopic);
        return result.setErrorMessage(null)
                .setConfigs(List.of(
                        entry(ReplicaListing.COUNT, Integer.toString(listing.count())),
                        entry(ReplicaListing.NAMES, String.join(",", listing.names()))));
    }

    private static long broker(ConfigResource resource) {
        return Long.parseLong(resource.name().substring(ReplicaListing.RESOURCE.length()));
    }

    static DescribeConfigsResourceResult entry(String name, String value) {
        return new DescribeConfigsResourceResult()
                .setName(name)
                .setValue(value)
                .setReadOnly(true)
                .setConfigSource(ConfigSource.DYNAMIC_TOPIC.id());
    }
}
