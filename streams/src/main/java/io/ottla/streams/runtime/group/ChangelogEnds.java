package io.ottla.streams.runtime.group;

import io.ottla.streams.runtime.Brokers;
import io.ottla.streams.runtime.Instance;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.streams.processor.TaskId;

/** Looks up how far the state of each task reaches, so that the leader can tell the lag of its copies. */
final class ChangelogEnds {
    /** A third of the default session timeout: the leader sends no heartbeat while it assigns. */
    static final int LOOKUP_TIMEOUT_MS = 2000;

    private ChangelogEnds() {}

    /**
     * The sum of the changelog ends of each task that has changelogs. Without an answer in time it is {@link Join#CAUGHT_UP}:
     * running tasks then stay, others go to their most advanced copy, and warm-ups restore the balance later.
     */
    static Map<TaskId, Long> sums(Instance app, Set<TaskId> tasks) {
        Map<TaskId, Long> sums = new HashMap<>();
        try {
            Map<TopicPartition, Long> ends = Brokers.await(app.brokers()
                    .endOffsets(
                            tasks.stream()
                                    .flatMap(task -> app.ownChangelogs(task).stream())
                                    .toList(),
                            new ListOffsetsOptions().timeoutMs(LOOKUP_TIMEOUT_MS)));
            tasks.forEach(task -> app.ownChangelogs(task)
                    .forEach(changelog -> sums.merge(task, ends.getOrDefault(changelog, 0L), Long::sum)));
            if (tasks.stream().anyMatch(task -> !app.sourceChangelogs(task).isEmpty())) {
                Map<TopicPartition, OffsetAndMetadata> commits = Brokers.await(
                        app.brokers().commits(new ListConsumerGroupOffsetsOptions().timeoutMs(LOOKUP_TIMEOUT_MS)));
                tasks.forEach(task -> app.sourceChangelogs(task)
                        .forEach(input -> sums.merge(
                                task,
                                commits.getOrDefault(input, new OffsetAndMetadata(0))
                                        .offset(),
                                Long::sum)));
            }
        } catch (RetriableException e) {
            tasks.stream()
                    .filter(task -> !app.part(task).changelogs().isEmpty())
                    .forEach(task -> sums.put(task, Join.CAUGHT_UP));
        }
        return sums;
    }
}
