package io.ottla.streams.runtime.group;

import io.ottla.streams.assignment.StickyAssignment;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.TaskMap;
import io.ottla.streams.topology.Subtopology;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.Subscription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.assignment.ApplicationState;
import org.apache.kafka.streams.processor.assignment.AssignmentConfigs;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsState;
import org.apache.kafka.streams.processor.assignment.ProcessId;
import org.apache.kafka.streams.processor.assignment.TaskInfo;
import org.apache.kafka.streams.processor.assignment.TaskTopicPartition;
import org.apache.kafka.streams.state.HostInfo;
import org.jspecify.annotations.Nullable;

/** What an application's own assignor sees of a rebalance. Lags and racks are looked up only when it asks. */
final class ApplicationView implements ApplicationState {
    private record Reported(
            TaskId id, boolean isStateful, Set<String> stateStoreNames, Set<TaskTopicPartition> topicPartitions)
            implements TaskInfo {}

    private record Partition(TopicPartition topicPartition, boolean isSource, boolean isChangelog, ApplicationView view)
            implements TaskTopicPartition {
        @Override
        public Optional<Set<String>> rackIds() {
            return Optional.ofNullable(view.racks().get(topicPartition));
        }
    }

    private final Instance app;
    private final Map<ProcessId, List<StickyAssignment.Member>> threads;
    private final Map<String, Join> joins;
    private final Map<String, Subscription> subscriptions;
    private final Map<TaskId, TaskInfo> tasks = new TreeMap<>();
    private @Nullable Map<TaskId, Long> ends;
    private @Nullable Map<TopicPartition, Set<String>> racks;

    ApplicationView(
            Instance app,
            TaskMap taskMap,
            List<StickyAssignment.Member> members,
            Map<String, Join> joins,
            Map<String, Subscription> subscriptions) {
        this.app = app;
        this.joins = joins;
        this.subscriptions = subscriptions;
        threads = members.stream()
                .collect(Collectors.groupingBy(member -> new ProcessId(UUID.fromString(member.process()))));
        for (Subtopology part : app.plan().subtopologies()) {
            for (int number = 0; number < taskMap.taskCount(part); number++) {
                TaskId id = new TaskId(part.id(), number);
                tasks.put(id, describe(id, part, taskMap.inputs(part, number)));
            }
        }
    }

    private TaskInfo describe(TaskId id, Subtopology part, Set<TopicPartition> inputs) {
        List<TopicPartition> changelogs = part.changelogs().values().stream()
                .map(topic -> new TopicPartition(topic, id.partition()))
                .toList();
        return new Reported(
                id,
                !part.stores().isEmpty(),
                Set.copyOf(part.stores().keySet()),
                Stream.concat(inputs.stream(), changelogs.stream())
                        .map(each -> new Partition(each, inputs.contains(each), changelogs.contains(each), this))
                        .collect(Collectors.toUnmodifiableSet()));
    }

    List<StickyAssignment.Member> threadsOf(ProcessId process) {
        return Objects.requireNonNull(threads.get(process));
    }

    @Override
    public Map<ProcessId, KafkaStreamsState> kafkaStreamsStates(boolean computeTaskLags) {
        if (computeTaskLags && ends == null) {
            ends = ChangelogEnds.sums(app, tasks.keySet());
        }
        Map<ProcessId, KafkaStreamsState> states = new HashMap<>();
        threads.forEach((process, members) -> {
            String first = members.get(0).id();
            states.put(
                    process,
                    new ProcessView(
                            process,
                            members,
                            tasks,
                            Optional.ofNullable(computeTaskLags ? ends : null),
                            Optional.ofNullable(HostInfo.buildFromEndpoint(
                                    Objects.requireNonNull(joins.get(first)).endpoint())),
                            Objects.requireNonNull(subscriptions.get(first)).rackId()));
        });
        return states;
    }

    @Override
    public AssignmentConfigs assignmentConfigs() {
        return AssignmentConfigs.of(app.config());
    }

    @Override
    public Map<TaskId, TaskInfo> allTasks() {
        return Collections.unmodifiableMap(tasks);
    }

    private Map<TopicPartition, Set<String>> racks() {
        if (racks == null) {
            racks = lookUpRacks();
        }
        return racks;
    }

    private Map<TopicPartition, Set<String>> lookUpRacks() {
        Set<String> topics = tasks.values().stream()
                .flatMap(task -> task.topicPartitions().stream())
                .map(partition -> partition.topicPartition().topic())
                .collect(Collectors.toSet());
        Map<TopicPartition, Set<String>> found = new HashMap<>();
        app.brokers()
                .describe(topics, new DescribeTopicsOptions().timeoutMs(ChangelogEnds.LOOKUP_TIMEOUT_MS))
                .forEach((name, topic) -> topic.partitions()
                        .forEach(partition -> found.put(
                                new TopicPartition(name, partition.partition()),
                                partition.replicas().stream()
                                        .filter(Node::hasRack)
                                        .map(Node::rack)
                                        .collect(Collectors.toSet()))));
        return found;
    }
}
