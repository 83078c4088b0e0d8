package io.ottla.server.cli.cluster;

import io.ottla.actors.metadata.ReplicaListing;
import io.ottla.admin.Visibility;
import io.ottla.server.cli.command.Await;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.command.Present;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** The replicas and the metadata vote that a broker must give up before it can be removed. */
final class BrokerContents {
    private final Admin admin;
    private final int broker;

    BrokerContents(Admin admin, int broker) {
        this.admin = admin;
        this.broker = broker;
    }

    /** It in words; empty when it has nothing. Fails if ACLs may hide replicas from the caller (R12). */
    Optional<String> describe() {
        ReplicaListing replicas = counted().orElseGet(this::listed);
        if (replicas.count() == 0) {
            return isVoter() ? Optional.of("a vote about the metadata") : Optional.empty();
        }
        String count = replicas.count() == 1 ? "1 replica" : replicas.count() + " replicas";
        return Optional.of(
                replicas.names().isEmpty()
                        ? count + " of topics that you may not describe"
                        : count + ": " + String.join(", ", replicas.names())
                                + (replicas.count() > replicas.names().size() ? ", ..." : ""));
    }

    /** Empty if the node that answers does not count, as Apache Kafka, or if the caller may not ask. */
    private Optional<ReplicaListing> counted() {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, ReplicaListing.RESOURCE + broker);
        try {
            Config listing = Present.in(
                    Await.result(admin.describeConfigs(List.of(resource)).all()), resource);
            String names = listing.get(ReplicaListing.NAMES).value();
            return Optional.of(new ReplicaListing(
                    Integer.parseInt(listing.get(ReplicaListing.COUNT).value()),
                    names.isEmpty() ? List.of() : List.of(names.split(",", -1))));
        } catch (InvalidTopicException | UnknownTopicOrPartitionException | TopicAuthorizationException notCounted) {
            return Optional.empty();
        }
    }

    private ReplicaListing listed() {
        List<String> visible = visibleReplicas();
        if (visible.isEmpty() && !Visibility.ofAllTopics(admin)) {
            throw new CommandFailure("broker " + broker + " may have replicas of topics that you may not describe;"
                    + " keep it running, and run this command as a user with DESCRIBE on"
                    + " the cluster and on all topics");
        }
        return ReplicaListing.of(visible.size(), visible);
    }

    private List<String> visibleReplicas() {
        Set<String> names = Await.result(
                admin.listTopics(new ListTopicsOptions().listInternal(true)).names());
        List<String> result = new ArrayList<>();
        for (TopicDescription topic :
                Await.result(admin.describeTopics(names).allTopicNames()).values()) {
            for (TopicPartitionInfo partition : topic.partitions()) {
                if (partition.replicas().stream().map(Node::id).anyMatch(id -> id == broker)) {
                    result.add(topic.name() + "-" + partition.partition());
                }
            }
        }
        return result;
    }

    private boolean isVoter() {
        return Await.result(admin.describeMetadataQuorum().quorumInfo()).voters().stream()
                .anyMatch(voter -> voter.replicaId() == broker);
    }
}
