package io.ottla.server.cli.cluster;

import io.ottla.actors.metadata.BrokerlessListing;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.Present;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Asks a cluster for its nodes without a broker. */
final class BrokerlessNodes {
    private static final ConfigResource LISTING =
            new ConfigResource(ConfigResource.Type.TOPIC, BrokerlessListing.RESOURCE);

    private BrokerlessNodes() {}

    /** By id; none from Apache Kafka, or for a caller who may not see them. */
    static SortedMap<Integer, BrokerlessListing> of(Admin admin) {
        SortedMap<Integer, BrokerlessListing> nodes = new TreeMap<>();
        try {
            Map<ConfigResource, Config> described =
                    Await.result(admin.describeConfigs(List.of(LISTING)).all());
            Present.in(described, LISTING)
                    .entries()
                    .forEach(entry -> nodes.put(Integer.valueOf(entry.name()), BrokerlessListing.parse(entry.value())));
            return nodes;
        } catch (InvalidTopicException | UnknownTopicOrPartitionException | AuthorizationException notListed) {
            return nodes;
        }
    }
}
