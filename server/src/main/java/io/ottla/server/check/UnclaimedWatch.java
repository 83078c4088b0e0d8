package io.ottla.server.check;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Decides when an open transaction that no coordinator shows is aborted (safety rule D1). A coordinator that is moving shows nothing, so
 * several looks must agree while no coordinator changes. Pure.
 */
final class UnclaimedWatch {
    private static final int UNCLAIMED_LOOKS = 2;

    private Map<TopicPartition, Long> starts = Map.of();
    private Map<TopicPartition, Integer> unclaimedLooks = new HashMap<>();
    private Optional<List<Integer>> coordinators = Optional.empty();

    /**
     * The transactions to ask the coordinators about: those that were the oldest of their partition at the last look too.
     *
     * @param open where the oldest open transaction of each led partition starts
     * @param epochs of the coordinators' partitions; empty if one has no leader
     */
    Map<TopicPartition, Long> look(Map<TopicPartition, Long> open, Optional<List<Integer>> epochs) {
        Map<TopicPartition, Long> standing = new HashMap<>(open);
        standing.entrySet()
                .removeIf(one -> epochs.isEmpty()
                        || !epochs.equals(coordinators)
                        || !one.getValue().equals(starts.get(one.getKey())));
        unclaimedLooks.keySet().retainAll(standing.keySet());
        starts = Map.copyOf(open);
        coordinators = epochs;
        return standing;
    }

    /** Takes the answer, with the coordinators' epochs after it. Returns the partitions whose transaction is to be aborted. */
    Set<TopicPartition> answered(Set<TopicPartition> unclaimed, Optional<List<Integer>> epochs) {
        Map<TopicPartition, Integer> looks = new HashMap<>();
        unclaimed.stream()
                .filter(any -> epochs.equals(coordinators))
                .forEach(one -> looks.put(one, unclaimedLooks.getOrDefault(one, 0) + 1));
        unclaimedLooks = looks;
        return looks.keySet().stream()
                .filter(one -> looks.getOrDefault(one, 0) >= UNCLAIMED_LOOKS)
                .collect(Collectors.toSet());
    }
}
