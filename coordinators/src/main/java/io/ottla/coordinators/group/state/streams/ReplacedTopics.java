package io.ottla.coordinators.group.state.streams;

import io.ottla.coordinators.group.state.assignor.TopicFacts;
import io.ottla.coordinators.group.state.assignor.TopicsView;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.Uuid;

/**
 * Remembers in which epoch a topic of the topology was deleted. Members commit by the topic's name, and a deleted internal topic is back
 * before they have given up its tasks. Their old offsets would then stand on the new topic.
 */
final class ReplacedTopics {
    private final Map<String, Uuid> ids = new HashMap<>();
    private final Map<String, Integer> deletedIn = new HashMap<>();

    void look(Set<String> names, TopicsView topics, int epoch) {
        ids.keySet().retainAll(names);
        deletedIn.keySet().retainAll(names);
        for (String name : names) {
            Optional<Uuid> id = topics.topic(name).map(TopicFacts::id);
            Uuid before = id.isPresent() ? ids.put(name, id.get()) : ids.remove(name);
            if (before != null && !id.equals(Optional.of(before))) {
                deletedIn.put(name, epoch);
            }
        }
    }

    boolean wasDeletedSince(String topic, int epoch) {
        return epoch <= deletedIn.getOrDefault(topic, Integer.MIN_VALUE);
    }
}
