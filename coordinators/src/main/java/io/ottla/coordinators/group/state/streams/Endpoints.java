package io.ottla.coordinators.group.state.streams;

import io.ottla.coordinators.group.state.assignor.TopicFacts;
import io.ottla.coordinators.group.state.assignor.TopicsView;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Tells members where the state of each partition can be queried. The epoch of this information is not stored, so a new coordinator
 * tells each member once, whatever epoch the member knows.
 */
final class Endpoints {
    private final Set<String> told = new HashSet<>();
    private int epoch;

    /** The tasks of one member at its endpoint. */
    record Offer(StreamsMember.Endpoint endpoint, Tasks tasks) {
        static Optional<Offer> of(Optional<StreamsMember> member, TaskAssignment assignment) {
            return member.flatMap(StreamsMember::endpoint).map(endpoint -> new Offer(endpoint, assignment.assigned()));
        }
    }

    int epoch() {
        return epoch;
    }

    void changed() {
        epoch++;
    }

    void forget(String memberId) {
        told.remove(memberId);
    }

    /** Whether the answer to this heartbeat must list the endpoints. */
    boolean mustTell(StreamsHeartbeat ask) {
        return told.add(ask.memberId()) || ask.joins() || ask.endpointsEpoch() != epoch;
    }

    /** One entry for each endpoint, because older clients keep only the last entry of an endpoint. */
    static List<StreamsAnswer.Served> list(Stream<Offer> offers, Topology topology, TopicsView topics) {
        Map<String, List<TopicFacts>> inputs = new HashMap<>();
        for (Topology.Subtopology part : topology.subtopologies()) {
            inputs.put(
                    part.id(),
                    part.inputs().flatMap(name -> topics.topic(name).stream()).toList());
        }
        Map<StreamsMember.Endpoint, StreamsAnswer.Served> served = new LinkedHashMap<>();
        offers.forEach(offer -> {
            StreamsAnswer.Served entry = served.computeIfAbsent(
                    offer.endpoint, endpoint -> new StreamsAnswer.Served(endpoint, new TreeMap<>(), new TreeMap<>()));
            add(offer.tasks.active(), inputs, entry.active());
            add(offer.tasks.standby(), inputs, entry.standby());
        });
        return List.copyOf(served.values());
    }

    private static void add(Set<Task> tasks, Map<String, List<TopicFacts>> inputs, Map<String, SortedSet<Integer>> to) {
        for (Task task : tasks) {
            for (TopicFacts topic : inputs.getOrDefault(task.subtopology(), List.of())) {
                if (task.partition() < topic.partitions()) {
                    to.computeIfAbsent(topic.name(), name -> new TreeSet<>()).add(task.partition());
                }
            }
        }
    }
}
