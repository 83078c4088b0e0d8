package io.ottla.coordinators.group.state.share;

import io.ottla.coordinators.group.state.assignor.PartitionSet;
import io.ottla.coordinators.group.state.assignor.TopicFacts;
import io.ottla.coordinators.group.state.assignor.TopicsView;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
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
 * @param newFrom the first partition that {@link #isNew}, by topic name, where {@code initialized} does not tell: 0 for a topic that was
 *     deleted, and the number of partitions that a topic had when a reset gave it its first state
 */
public record StatePartitions(
        PartitionSet initializing,
        PartitionSet initialized,
        Set<Uuid> deleting,
        Map<Uuid, String> names,
        Map<String, Integer> newFrom) {
    static final StatePartitions NONE =
            new StatePartitions(PartitionSet.EMPTY, PartitionSet.EMPTY, Set.of(), Map.of(), Map.of());

    /** The most names in {@code newFrom}. */
    static final int MAX_REMEMBERED = 1_000;

    /** Whether a partition without a state came into being after the group began to work on a topic of that name. */
    boolean isNew(Uuid topic, int partition) {
        Integer first = newFrom.get(names.getOrDefault(topic, ""));
        return first == null ? hasState(topic) : partition >= first;
    }

    /** The partitions without a state that will begin at their first record: added ones, and those of a topic that was made anew. */
    PartitionSet added(TopicsView topics) {
        Stream<TopicFacts> known = Stream.concat(
                initialized.topics().stream().flatMap(id -> topics.topic(id).stream()),
                newFrom.keySet().stream().flatMap(name -> topics.topic(name).stream()));
        PartitionSet.Builder added = new PartitionSet.Builder();
        known.distinct()
                .forEach(topic -> IntStream.range(newFrom.getOrDefault(topic.name(), 0), topic.partitions())
                        .filter(number -> !initialized.contains(topic.id(), number))
                        .forEach(number -> added.add(topic.id(), number)));
        return added.build();
    }

    private boolean hasState(Uuid topic) {
        return initialized.topics().contains(topic);
    }

    /** With these partitions initializing for a reset. The other partitions of an unknown topic do not become new by that. */
    StatePartitions resetting(PartitionSet named, TopicsView topics) {
        StatePartitions next = wanting(named, topics);
        Map<String, Integer> marks = new HashMap<>(next.newFrom);
        named.topics().stream()
                .filter(id -> !hasState(id))
                .flatMap(id -> topics.topic(id).stream())
                .filter(topic -> !named.containsAll(allOf(Stream.of(topic))))
                .forEach(topic -> marks.putIfAbsent(topic.name(), topic.partitions()));
        return new StatePartitions(next.initializing, next.initialized, next.deleting, next.names, Map.copyOf(marks));
    }

    /** With these partitions initializing, unless they have a state or their topic is being deleted. Of topics that are gone, only the names stay. */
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

    private StatePartitions of(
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
                Map.copyOf(names),
                nextNewFrom(initialized, deleting, topics));
    }

    /** Adds the topics that are gone. Drops those whose states are complete, or are deleted so that the reset policy decides anew. */
    private Map<String, Integer> nextNewFrom(PartitionSet withState, Set<Uuid> doomed, TopicsView topics) {
        Map<String, Integer> next = new LinkedHashMap<>();
        names.forEach((id, name) -> {
            if (topics.topic(id).isEmpty() && !deleting.contains(id)) {
                next.put(name, 0);
            }
        });
        new TreeMap<>(newFrom).forEach(next::putIfAbsent);
        return next.entrySet().stream()
                .filter(mark -> topics.topic(mark.getKey())
                        .filter(topic -> doomed.contains(topic.id()) || withState.containsAll(allOf(Stream.of(topic))))
                        .isEmpty())
                .limit(MAX_REMEMBERED)
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Every partition of these topics. */
    static PartitionSet allOf(Stream<TopicFacts> topics) {
        PartitionSet.Builder all = new PartitionSet.Builder();
        topics.forEach(topic -> IntStream.range(0, topic.partitions()).forEach(number -> all.add(topic.id(), number)));
        return all.build();
    }
}
