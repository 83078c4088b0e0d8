package io.ottla.protocol.api.config;

import io.ottla.actors.metadata.ReplicaListing;
import io.ottla.protocol.api.ClusterView;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;

/** Serves the {@link ReplicaListing}. */
final class ReplicasResource {
    private static final Pattern NAME = Pattern.compile(ReplicaListing.RESOURCE + "\\d{1,10}");

    private ReplicasResource() {}

    static boolean isNamed(String name) {
        return NAME.matcher(name).matches() && broker(name) <= Integer.MAX_VALUE;
    }

    static DescribeConfigsResult describe(ClusterView cluster, DescribeConfigsResult result) {
        ReplicaListing listing =
                ReplicaListing.of(cluster.image(), (int) broker(result.resourceName()), cluster::listsTopic);
        return result.setErrorMessage(null)
                .setConfigs(List.of(
                        ConfigEntries.readOnly(ReplicaListing.COUNT, Integer.toString(listing.count())),
                        ConfigEntries.readOnly(ReplicaListing.NAMES, String.join(",", listing.names()))));
    }

    private static long broker(String name) {
        return Long.parseLong(name.substring(ReplicaListing.RESOURCE.length()));
    }
}
