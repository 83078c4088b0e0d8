package io.ottla.streams.runtime.group;

import io.ottla.streams.assignment.StickyAssignment;
import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.Interval;
import io.ottla.streams.runtime.TaskMap;
import io.ottla.streams.runtime.restore.LocalState;
import io.ottla.streams.runtime.restore.LocalTask;
import io.ottla.streams.runtime.topics.InternalTopics;
import io.ottla.streams.topology.TopologyPlan;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.internals.StreamsRebalanceData;
import org.apache.kafka.clients.consumer.internals.StreamsRebalanceListener;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatResponse;
import org.apache.kafka.streams.errors.TopologyException;
import org.apache.kafka.streams.processor.TaskId;

/** Membership in a streams group (KIP-1071), whose coordinator assigns the tasks. Callbacks run inside the poll. */
final class StreamsProtocol implements MemberProtocol, StreamsRebalanceListener {
    private static final long REFRESH_MS = 500;

    private final Instance app;
    private final LocalState state;
    private final Membership member;
    private final StreamsGroupConsumers consumers;
    private final TopologyPlan described;
    private final StreamsGroupData translation;
    private final StreamsRebalanceData data;
    private final Interval refresh;
    private Map<String, Integer> partitionCounts = Map.of();
    private Map<TaskId, Long> storedSums = Map.of();
    // The consumer's network thread reads both sums.
    private volatile Map<StreamsRebalanceData.TaskId, Long> offsetSums = Map.of();
    private volatile Map<StreamsRebalanceData.TaskId, Long> endSums = Map.of();

    StreamsProtocol(Instance app, LocalState state, Membership member) {
        this.app = app;
        this.state = state;
        consumers = app.clients() instanceof StreamsGroupConsumers own ? own : new StreamsGroupConsumers() {};
        described = app.plan();
        this.member = member;
        translation = new StreamsGroupData(app);
        data = translation.describe(() -> offsetSums, () -> endSums);
        refresh = new Interval(app.time(), REFRESH_MS);
    }

    @Override
    public Consumer<byte[], byte[]> connect(Map<String, Object> settings) {
        return consumers.connect(settings, data);
    }

    /** Checks the topics first, because the coordinator would give a renamed store an empty changelog. */
    @Override
    public void subscribe() {
        if (!data.shutdownRequested()
                && !ProtocolChoice.offered(app.brokers().admin(), app.settings().applicationId())) {
            app.setStreamsGroup(false);
            throw new ProtocolChoice.Outdated();
        }
        if (!data.shutdownRequested() && described.layout() != app.plan().layout()) {
            throw new ProtocolChoice.Outdated();
        }
        data.setReconciledAssignment(StreamsRebalanceData.Assignment.EMPTY);
        data.setStatuses(List.of());
        checkTopics();
        readCheckpoints();
        List<String> topics = app.plan().subtopologies().stream()
                .flatMap(part -> part.sourceTopics().stream())
                .toList();
        consumers.subscribe(member.consumer(), topics, this);
    }

    private void checkTopics() {
        if (!data.shutdownRequested()) {
            partitionCounts = new InternalTopics(app, state).prepare(Cluster.empty());
        }
    }

    @Override
    public void requestShutdown() {
        data.requestShutdown();
    }

    @Override
    public void afterPoll() {
        if (refresh.due()) {
            data.statuses().forEach(status -> handleStatus(status.statusCode(), status.statusDetail()));
            Answer answer = member.answer();
            if (answer != null && inputHasGrown()) {
                checkTopics();
                assign(answer.share(), answer.settled());
            } else if (answer != null) {
                app.setTaskMap(translation.taskMap(partitionCounts, data));
            }
            reportProgress();
        }
    }

    /** The consumer is assigned a task's partition of every source, also of one that lacks it. Adding it there changes no task. */
    private boolean inputHasGrown() {
        return member.consumer().assignment().stream()
                .filter(this::isUnknown)
                .anyMatch(input -> input.partition()
                        < member.consumer().partitionsFor(input.topic()).size());
    }

    private boolean isUnknown(TopicPartition input) {
        return input.partition() >= partitionCounts.getOrDefault(input.topic(), 0);
    }

    private void handleStatus(byte code, String detail) {
        if (code == StreamsGroupHeartbeatResponse.Status.SHUTDOWN_APPLICATION.code()) {
            throw new Membership.ApplicationShutdown(detail);
        }
        if (code == StreamsGroupHeartbeatResponse.Status.INCORRECTLY_PARTITIONED_TOPICS.code()
                || code == StreamsGroupHeartbeatResponse.Status.STALE_TOPOLOGY.code()) {
            throw new TopologyException(detail);
        }
        if (code == StreamsGroupHeartbeatResponse.Status.MISSING_SOURCE_TOPICS.code()) {
            // The coordinator may not know a new topic yet. The check throws if the topic is really missing.
            checkTopics();
        }
    }

    private void readCheckpoints() {
        storedSums = state.storedSums();
        reportProgress();
    }

    private static StreamsRebalanceData.TaskId onWire(TaskId task) {
        return new StreamsRebalanceData.TaskId(Integer.toString(task.subtopology()), task.partition());
    }

    /** The coordinator gives a task to a process that has its files, and promotes a warm-up copy when these sums are close enough. */
    private void reportProgress() {
        Map<StreamsRebalanceData.TaskId, Long> offsets = new HashMap<>();
        Map<StreamsRebalanceData.TaskId, Long> ends = new HashMap<>();
        storedSums.forEach((task, sum) -> {
            if (!state.isLocked(task) && app.findPart(task).isPresent()) {
                offsets.put(onWire(task), sum);
            }
        });
        for (LocalTask task : member.tasks().open()) {
            if (task.phase() != LocalTask.Phase.RUNNING && !task.changelogs().isEmpty()) {
                var id = onWire(task.id());
                long sum = task.positionSum();
                offsets.put(id, sum);
                ends.put(id, sum + task.lag());
            }
        }
        endSums = ends;
        offsetSums = offsets;
    }

    @Override
    public void onTasksRevoked(Set<StreamsRebalanceData.TaskId> revoked) {
        Set<TaskId> ids = StreamsGroupData.tasks(revoked);
        member.beginRebalance();
        member.guarded(() -> member.tasks().release(ids));
    }

    @Override
    public void onTasksAssigned(StreamsRebalanceData.Assignment assignment) {
        member.guarded(() -> {
            // Running tasks resume their inputs at the end of the round.
            member.consumer().pause(member.consumer().assignment());
            Set<TaskId> active = StreamsGroupData.tasks(assignment.activeTasks());
            Set<TaskId> copies = StreamsGroupData.tasks(assignment.standbyTasks());
            copies.addAll(StreamsGroupData.tasks(assignment.warmupTasks()));
            if (member.consumer().assignment().stream().anyMatch(this::isUnknown)) {
                checkTopics();
            }
            assign(new StickyAssignment.Share(active, copies, Set.of()), assignment.isGroupReady());
            readCheckpoints();
            data.setReconciledAssignment(assignment);
        });
    }

    private void assign(StickyAssignment.Share share, boolean settled) {
        TaskMap taskMap = translation.taskMap(partitionCounts, data);
        if (!data.shutdownRequested()
                && share.active().stream().anyMatch(id -> id.partition() >= taskMap.taskCount(app.part(id)))) {
            throw new TimeoutException("The brokers do not list all assigned partitions yet");
        }
        member.assign(new Answer(Answer.Refusal.NONE, "", share, taskMap, settled, "", "", Answer.NEVER));
    }

    @Override
    public void onAllTasksLost() {
        member.lose(member.consumer().assignment());
        data.setReconciledAssignment(StreamsRebalanceData.Assignment.EMPTY);
    }
}
