package io.ottla.streams.runtime.group;

import io.ottla.streams.assignment.StickyAssignment;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsState;
import org.apache.kafka.streams.processor.assignment.ProcessId;
import org.apache.kafka.streams.processor.assignment.TaskInfo;
import org.apache.kafka.streams.state.HostInfo;

/**
 * What an application's own assignor sees of one instance.
 *
 * @param ends the sums of {@link ChangelogEnds}, if the assignor has asked for lags
 */
record ProcessView(
        ProcessId processId,
        List<StickyAssignment.Member> threads,
        Map<TaskId, TaskInfo> tasks,
        Optional<Map<TaskId, Long>> ends,
        Optional<HostInfo> hostInfo,
        Optional<String> rackId)
        implements KafkaStreamsState {
    /** The lag that Kafka Streams reports for a running task. */
    private static final long RUNNING = -2;

    /** The lag that Kafka Streams reports when the brokers have not told the changelog ends. */
    private static final long UNKNOWN = -3;

    @Override
    public int numProcessingThreads() {
        return threads.size();
    }

    @Override
    public SortedSet<String> consumerClientIds() {
        return threads.stream().map(StickyAssignment.Member::id).collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public SortedSet<TaskId> previousActiveTasks() {
        return threads.stream()
                .flatMap(thread -> thread.active().stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    @Override
    public SortedSet<TaskId> previousStandbyTasks() {
        SortedSet<TaskId> copies = new TreeSet<>();
        threads.forEach(thread -> copies.addAll(thread.offsets().keySet()));
        copies.removeIf(task -> !tasks.containsKey(task) || !tasks.get(task).isStateful());
        copies.removeAll(previousActiveTasks());
        return copies;
    }

    @Override
    public long lagFor(TaskId task) {
        Long end = requireEnds().get(task);
        if (end == null) {
            throw new IllegalStateException("Task " + task + " has no changelog, and so no lag");
        }
        long held = threads.stream()
                .mapToLong(thread -> thread.offsets().getOrDefault(task, 0L))
                .max()
                .orElse(0);
        if (held == Join.RUNNING) {
            return RUNNING;
        }
        return end == Join.CAUGHT_UP ? UNKNOWN : Math.max(0, end - held);
    }

    private Map<TaskId, Long> requireEnds() {
        return ends.orElseThrow(() -> new UnsupportedOperationException("Call kafkaStreamsStates(true) to get lags"));
    }

    @Override
    public SortedSet<TaskId> prevTasksByLag(String consumerClientId) {
        Set<TaskId> logged = requireEnds().keySet();
        return threads.stream()
                .filter(thread -> thread.id().equals(consumerClientId))
                .flatMap(thread -> Stream.concat(thread.active().stream(), thread.standby().stream()))
                .filter(logged::contains)
                .collect(Collectors.toCollection(() -> new TreeSet<>(
                        Comparator.comparingLong(this::lagFor).thenComparing(Comparator.naturalOrder()))));
    }

    @Override
    public Map<TaskId, Long> statefulTasksToLagSums() {
        return requireEnds().keySet().stream().collect(Collectors.toMap(task -> task, this::lagFor));
    }

    @Override
    public Map<String, String> clientTags() {
        return threads.get(0).tags();
    }
}
