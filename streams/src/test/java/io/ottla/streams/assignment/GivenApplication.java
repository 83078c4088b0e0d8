package io.ottla.streams.assignment;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.assignment.ApplicationState;
import org.apache.kafka.streams.processor.assignment.AssignmentConfigs;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsState;
import org.apache.kafka.streams.processor.assignment.ProcessId;
import org.apache.kafka.streams.processor.assignment.TaskInfo;
import org.apache.kafka.streams.processor.assignment.TaskTopicPartition;
import org.apache.kafka.streams.state.HostInfo;

/** The input of a task assignor. Instances are numbered from 0, in the order in which they are added. */
final class GivenApplication implements ApplicationState {
    private final Map<ProcessId, KafkaStreamsState> instances = new HashMap<>();
    private final Map<TaskId, TaskInfo> tasks = new HashMap<>();
    private final AssignmentConfigs settings;

    /** Traffic costs 10 and a move 1. */
    GivenApplication(int standbys, String strategy, String... tags) {
        this(new AssignmentConfigs(0, 1, standbys, 60_000, List.of(tags), 10, 1, strategy));
    }

    GivenApplication(AssignmentConfigs settings) {
        this.settings = settings;
    }

    static ProcessId id(int number) {
        return new ProcessId(new UUID(0, number));
    }

    /** Reads one text for each instance, such as "0_0 s0_1": an active task and a standby. */
    static Map<ProcessId, KafkaStreamsAssignment> shares(String... texts) {
        Map<ProcessId, KafkaStreamsAssignment> shares = new TreeMap<>();
        for (String text : texts) {
            KafkaStreamsAssignment share = KafkaStreamsAssignment.of(id(shares.size()), Set.of());
            Stream.of(text.split(" "))
                    .filter(word -> !word.isEmpty())
                    .forEach(word -> share.assignTask(new AssignedTask(
                            TaskId.parse(word.replace("s", "")),
                            word.startsWith("s") ? AssignedTask.Type.STANDBY : AssignedTask.Type.ACTIVE)));
            shares.put(share.processId(), share);
        }
        return shares;
    }

    /** The reverse of {@link #shares}. */
    static List<String> texts(Collection<KafkaStreamsAssignment> shares) {
        return shares.stream()
                .sorted(Comparator.comparing(KafkaStreamsAssignment::processId))
                .map(share -> share.tasks().values().stream()
                        .map(task -> (task.type() == AssignedTask.Type.STANDBY ? "s" : "") + task.id())
                        .collect(Collectors.joining(" ")))
                .toList();
    }

    /** Adds an instance that had the tasks of the text. An empty rack is none. */
    GivenApplication instance(int threads, String had, String rack, Map<String, String> tags) {
        SortedSet<TaskId> active = new TreeSet<>();
        SortedSet<TaskId> standby = new TreeSet<>();
        for (AssignedTask task : shares(had).get(id(0)).tasks().values()) {
            (task.type() == AssignedTask.Type.ACTIVE ? active : standby).add(task.id());
        }
        ProcessId id = id(instances.size());
        Optional<String> rackId = rack.isEmpty() ? Optional.empty() : Optional.of(rack);
        instances.put(id, new Instance(id, threads, active, standby, tags, rackId));
        return this;
    }

    GivenApplication instancesThatHad(String... texts) {
        Stream.of(texts).forEach(had -> instance(1, had, "", Map.of()));
        return this;
    }

    GivenApplication instancesIn(String... racks) {
        Stream.of(racks).forEach(rack -> instance(1, "", rack, Map.of()));
        return this;
    }

    /** Adds a task with one partition, whose replicas are in the given racks. */
    GivenApplication task(String name, boolean stateful, String... racks) {
        TaskId id = TaskId.parse(name);
        TaskTopicPartition partition = new Partition(
                new TopicPartition("t" + id.subtopology(), id.partition()), true, stateful, Optional.of(Set.of(racks)));
        tasks.put(id, new Task(id, stateful, stateful ? Set.of("store") : Set.of(), Set.of(partition)));
        return this;
    }

    GivenApplication statefulTasks(int count) {
        IntStream.range(0, count).forEach(partition -> task("0_" + partition, true));
        return this;
    }

    @Override
    public Map<ProcessId, KafkaStreamsState> kafkaStreamsStates(boolean computeTaskLags) {
        return instances;
    }

    @Override
    public AssignmentConfigs assignmentConfigs() {
        return settings;
    }

    @Override
    public Map<TaskId, TaskInfo> allTasks() {
        return tasks;
    }

    private record Partition(
            TopicPartition topicPartition, boolean isSource, boolean isChangelog, Optional<Set<String>> rackIds)
            implements TaskTopicPartition {}

    private record Task(
            TaskId id, boolean isStateful, Set<String> stateStoreNames, Set<TaskTopicPartition> topicPartitions)
            implements TaskInfo {}

    private record Instance(
            ProcessId processId,
            int numProcessingThreads,
            SortedSet<TaskId> previousActiveTasks,
            SortedSet<TaskId> previousStandbyTasks,
            Map<String, String> clientTags,
            Optional<String> rackId)
            implements KafkaStreamsState {
        @Override
        public SortedSet<String> consumerClientIds() {
            return new TreeSet<>();
        }

        @Override
        public long lagFor(TaskId task) {
            throw new UnsupportedOperationException();
        }

        @Override
        public SortedSet<TaskId> prevTasksByLag(String consumerClientId) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Map<TaskId, Long> statefulTasksToLagSums() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Optional<HostInfo> hostInfo() {
            return Optional.empty();
        }
    }
}
