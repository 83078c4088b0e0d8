package io.ottla.protocol.api.streams;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.Feature;
import io.ottla.coordinators.group.state.consumer.GroupError;
import io.ottla.coordinators.group.state.streams.StreamsStatus;
import io.ottla.coordinators.group.state.streams.Topology;
import io.ottla.protocol.api.ClusterView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.Predicate;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;

/** The checks with which the APIs of streams groups begin. */
final class StreamsAccess {
    private StreamsAccess() {}

    /** Why the caller may not do this with the group. */
    static Optional<GroupError> refusal(ClusterView cluster, Operation operation, String group) {
        if (Feature.STREAMS_VERSION.level(cluster.image()) == 0) {
            return Optional.of(GroupError.of(Errors.UNSUPPORTED_VERSION, "Streams groups need streams.version=1."));
        }
        if (!cluster.broker()
                .settings()
                .get()
                .getList("group.coordinator.rebalance.protocols")
                .contains("streams")) {
            return Optional.of(GroupError.of(
                    Errors.UNSUPPORTED_VERSION, "group.coordinator.rebalance.protocols does not list streams."));
        }
        return cluster.allows(operation, Resource.group(group))
                ? Optional.empty()
                : Optional.of(new GroupError(Errors.GROUP_AUTHORIZATION_FAILED, Optional.empty()));
    }

    /** Why the caller may not run this topology. */
    static Optional<GroupError> refusal(ClusterView cluster, Topology topology) {
        SortedSet<String> topics = topology.topics();
        return invalid(topics, Topic::isInternal, "A topology cannot use the cluster's own topics: ")
                .or(() -> invalid(topics, name -> !Topic.isValid(name), "These are not valid names of topics: "))
                .or(() -> hidden(cluster, topics));
    }

    /** A refusal if the caller may not describe all of a topology's topics. */
    static Optional<GroupError> hidden(ClusterView cluster, Set<String> topics) {
        return topics.stream().allMatch(cluster::showsTopic)
                ? Optional.empty()
                : Optional.of(GroupError.of(
                        Errors.TOPIC_AUTHORIZATION_FAILED,
                        "The topology has a topic that the caller may not describe."));
    }

    private static Optional<GroupError> invalid(Set<String> topics, Predicate<String> wrong, String words) {
        List<String> found = topics.stream().filter(wrong).toList();
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(GroupError.of(Errors.STREAMS_INVALID_TOPOLOGY, words + StreamsStatus.some(found) + "."));
    }
}
