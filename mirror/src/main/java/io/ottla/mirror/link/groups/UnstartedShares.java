package io.ottla.mirror.link.groups;

import io.ottla.mirror.link.admin.LinkAdmin;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/**
 * Kafka shows no start offset of a share group before a partition's first acknowledgement, and its reset policy is not copied. The link
 * applies that policy once, when it first sees the group. Otherwise the workers would apply it after their move, and skip what waits.
 */
final class UnstartedShares {
    private static final String BY_DURATION = "by_duration:";

    private final CopiedOffsets previous;
    private final Map<String, Map<TopicPartition, Long>> chosen = new HashMap<>();

    UnstartedShares(CopiedOffsets previous) {
        this.previous = previous;
    }

    /**
     * Adds the start offsets to {@code read}. Blocks.
     *
     * @return the groups and partitions in which records before the chosen offset may still wait at the source
     */
    Set<String> start(
            LinkAdmin source,
            Map<String, List<TopicPartition>> unstarted,
            Map<String, Map<TopicPartition, OffsetAndMetadata>> read) {
        chosen.keySet().retainAll(unstarted.keySet());
        Map<String, String> policies = GroupKinds.resetPolicies(source, unstarted.keySet());
        Set<String> unsure = new HashSet<>();
        unstarted.forEach((group, partitions) -> {
            Map<TopicPartition, Long> starts = chosen.computeIfAbsent(group, name -> new HashMap<>());
            starts.keySet().retainAll(Set.copyOf(partitions));
            previous.of(group, Set.copyOf(partitions)).forEach(starts::putIfAbsent);
            Optional.ofNullable(policies.get(group))
                    .ifPresent(policy -> starts.putAll(offsets(
                            source,
                            policy,
                            partitions.stream()
                                    .filter(one -> !starts.containsKey(one))
                                    .toList())));
            starts.forEach((partition, offset) -> read.computeIfAbsent(group, name -> new HashMap<>())
                    .putIfAbsent(partition, new OffsetAndMetadata(offset)));
            List<TopicPartition> late = partitions.stream()
                    .filter(one -> starts.getOrDefault(one, 1L) > 0)
                    .toList();
            if (!late.isEmpty()) {
                unsure.add(group + " in " + GroupSync.named(late));
            }
        });
        return unsure;
    }

    private static Map<TopicPartition, Long> offsets(LinkAdmin source, String policy, List<TopicPartition> partitions) {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        if (partitions.isEmpty() || policy.equals("earliest")) {
            partitions.forEach(partition -> offsets.put(partition, 0L));
            return offsets;
        }
        return age(policy)
                .map(age -> source.offsetsAt(partitions, Math.max(0, System.currentTimeMillis() - age.toMillis())))
                .orElseGet(() -> source.ends(partitions, IsolationLevel.READ_COMMITTED))
                .values();
    }

    private static Optional<Duration> age(String policy) {
        try {
            return Optional.of(policy)
                    .filter(text -> text.startsWith(BY_DURATION))
                    .map(text -> Duration.parse(text.substring(BY_DURATION.length())));
        } catch (DateTimeParseException unknownForm) {
            return Optional.empty();
        }
    }
}
