package io.ottla.server.cli.cluster;

import io.ottla.actors.controller.state.balance.DecommissionCheck;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.Present;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/**
 * What the cluster says before a broker is decommissioned.
 *
 * @param refusal why the controller would not begin
 * @param losses the copies and votes that are given up, as sentences
 */
record DecommissionPreview(Optional<String> refusal, List<String> losses) {
    /** Says nothing if the node that answers is of a release that does not check. */
    static DecommissionPreview of(Admin admin, int broker) {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, DecommissionCheck.RESOURCE + broker);
        try {
            Config check = Present.in(
                    Await.result(admin.describeConfigs(List.of(resource)).all()), resource);
            return new DecommissionPreview(
                    Optional.of(check.get(DecommissionCheck.REFUSAL).value()).filter(words -> !words.isEmpty()),
                    check.get(DecommissionCheck.LOSSES).value().lines().toList());
        } catch (InvalidTopicException | UnknownTopicOrPartitionException | TopicAuthorizationException unchecked) {
            return new DecommissionPreview(Optional.empty(), List.of());
        }
    }
}
