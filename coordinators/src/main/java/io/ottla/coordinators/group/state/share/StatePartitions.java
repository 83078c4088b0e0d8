package io.ottla.coordinators.group.state.share;

import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.assignor.TopicFacts;
import io.ottla.coordinators.group.state.assignor.TopicsView;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/**
 * The partitions for which the share coordinator has a state of the group, or may have one.
 *
 * @param initializing their states are being created
 * @param initialized they have a state, and may be assigned
 * @param deleting the topics whose states are being deleted
 * @param names the names of all these topics
 */
public record StatePartitions(
        PartitionSet initializing, PartitionSet initialized, Set<Uuid> deleting, Map<Uuid, String> names) {
    static final StatePartitions NONE = new StatePartitions(PartitionSet.EMPTY, PartitionSet.EMPTY, Set.of(), Map.of());

    /** With these partitions initializing, unless they have a state or their topic is being deleted. Topics that are gone are dropped. */
    StatePartitions wanting(PartitionSet wanted, TopicsView topics) {
        PartitionSet missing =
                wanted.filter((topic, number) -> !initialized.contains(topic, number) && !deleting.contains(topic));
        return of(initializing.plus(missing), initialized, deleting, topics);
    }

    StatePartitions afterInitializing(PartitionSet done, TopicsView topics) {
        return of(
                initializing.filter((topic, number) -> !done.contains(topic, number)),
                initialized.plus(initializing.filter(done::contains)),
                deleting,
                topics);
    }

    StatePartitions deleting(Set<Uuid> doomed, TopicsView topics) {
        Set<Uuid> all = new HashSet<>(deleting);
        all.addAll(doomed);
        BiPredicate<Uuid, Integer> stays = (topic, number) -> !doomed.contains(topic);
        return of(initializing.filter(stays), initialized.filter(stays), all, topics);
    }

    StatePartitions afterDeleting(TopicsView topics) {
        return of(initializing, initialized, Set.of(), topics);
    }

    private static StatePartitions of(
            PartitionSet initializing, PartitionSet initialized, Set<Uuid> deleting, TopicsView topics) {
        Map<Uuid, String> names = new HashMap<>();
        Stream.of(initializing.topics(), initialized.topics(), deleting)
                .flatMap(Collection::stream)
                .forEach(id -> topics.topic(id).ifPresent(topic -> names.put(id, topic.name())));
        BiPredicate<Uuid, Integer> exists = (topic, number) -> names.containsKey(topic);
        return new StatePartitions(
                initializing.filter(exists),
                initialized.filter(exists),
                deleting.stream().filter(names::containsKey).collect(Collectors.toUnmodifiableSet()),
                Map.copyOf(names));
    }

    /** Every partition of these topics. */
    static PartitionSet allOf(Stream<TopicFacts> topics) {
        PartitionSet.Builder all = new PartitionSet.Builder();
        topics.forEach(topic -> IntStream.range(0, topic.partitions()).forEach(number -> all.add(topic.id(), number)));
        return all.build();
    }
}
