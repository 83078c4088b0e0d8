package io.ottla.actors.node;

import io.ottla.actors.controller.Controller.LogChanges;
import io.ottla.actors.controller.Controller.LogsOfTopic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;

/**
 * Lists a node's logs for its registration. The list lets the node lead its partitions again even if one of its log directories is missing,
 * or the cluster has unregistered it meanwhile.
 */
final class FoundLogs {
    /** A message between nodes holds 256 KiB. If the list is larger than this, the node sends none. */
    private static final int MAX_BYTES = 150 * 1024;

    private static final int MAX_CHANGED_BYTES = 40 * 1024;
    private static final int BYTES_OF_TOPIC = 100;
    private static final int BYTES_OF_PARTITION = 5;

    private record Folder(int directory, Uuid topicId) {}

    private FoundLogs() {}

    /**
     * The readable logs of a node.
     *
     * @param directories the ids of its log directories
     */
    static Optional<List<LogsOfTopic>> of(Disks disks, List<Uuid> directories) {
        List<Uuid> ids = IntStream.range(0, disks.count() == directories.size() ? disks.count() : 0)
                .mapToObj(number -> disks.isNew(number) ? Uuid.ZERO_UUID : directories.get(number))
                .toList();
        return of(disks.readable(), ids);
    }

    /**
     * These logs by directory and topic; empty if that would be too large for a message.
     *
     * @param logs with the number of the directory that each is in
     * @param directories the ids of the directories by number; empty if they are not known
     */
    static Optional<List<LogsOfTopic>> of(Map<TopicIdPartition, Integer> logs, List<Uuid> directories) {
        Map<Folder, List<Integer>> partitions = new HashMap<>();
        logs.forEach((id, directory) -> partitions
                .computeIfAbsent(new Folder(directory, id.topicId()), _ -> new ArrayList<>())
                .add(id.partition()));
        return list(partitions, directories, MAX_BYTES);
    }

    /** The logs that a node has lost and regained; empty if it does not know them, or that would be too large for a message. */
    static Optional<LogChanges> changes(Disks disks) {
        Set<TopicIdPartition> readable = disks.readable().keySet();
        return disks.held().all().flatMap(held -> {
            Stream<TopicIdPartition> lost = held.keySet().stream()
                    .filter(id -> !readable.contains(id) || held.get(id) == HeldLogs.State.SHORTENED);
            Stream<TopicIdPartition> returned = readable.stream().filter(id -> held.get(id) == HeldLogs.State.MISSING);
            return list(lost)
                    .map(listed -> new LogChanges(
                            listed,
                            list(returned).orElse(List.of()),
                            disks.held().brokerEpoch(),
                            disks.held().unforced().atStart()));
        });
    }

    private static Optional<List<LogsOfTopic>> list(Stream<TopicIdPartition> logs) {
        Map<Folder, List<Integer>> partitions = logs.collect(Collectors.groupingBy(
                id -> new Folder(0, id.topicId()),
                Collectors.mapping(TopicIdPartition::partition, Collectors.toList())));
        return list(partitions, List.of(), MAX_CHANGED_BYTES);
    }

    private static Optional<List<LogsOfTopic>> list(
            Map<Folder, List<Integer>> partitions, List<Uuid> directories, int maxBytes) {
        long logs = partitions.values().stream().mapToLong(List::size).sum();
        if ((long) BYTES_OF_TOPIC * partitions.size() + BYTES_OF_PARTITION * logs > maxBytes) {
            return Optional.empty();
        }
        List<LogsOfTopic> result = new ArrayList<>();
        partitions.forEach((folder, numbers) -> result.add(new LogsOfTopic(
                directories.isEmpty() ? Uuid.ZERO_UUID : directories.get(folder.directory()),
                folder.topicId(),
                List.copyOf(numbers))));
        return Optional.of(result);
    }
}
