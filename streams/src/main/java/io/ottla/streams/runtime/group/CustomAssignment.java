package io.ottla.streams.runtime.group;

import io.ottla.streams.assignment.StickyAssignment;
import io.ottla.streams.assignment.ThreadShares;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupAssignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import org.apache.kafka.streams.processor.assignment.TaskAssignmentUtils;
import org.apache.kafka.streams.processor.assignment.TaskAssignor;
import org.apache.kafka.streams.processor.assignment.TaskAssignor.AssignmentError;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One call of the assignor that {@code task.assignor.class} names. An invalid result fails the leader's thread. */
final class CustomAssignment {
    private static final Logger LOG = LoggerFactory.getLogger(CustomAssignment.class);

    private final TaskAssignor assignor;
    private final GroupSubscription group;
    private final Map<String, StickyAssignment.Share> shares = new TreeMap<>();
    private final Map<String, Long> followUps = new HashMap<>();

    CustomAssignment(TaskAssignor assignor, ApplicationView view, GroupSubscription group) {
        this.assignor = assignor;
        this.group = group;
        TaskAssignor.TaskAssignment assigned =
                Objects.requireNonNull(assignor.assign(view), "The task assignor returned null");
        AssignmentError error = TaskAssignmentUtils.validateTaskAssignment(view, assigned);
        if (error != AssignmentError.NONE) {
            assignor.onAssignmentComputed(new GroupAssignment(Map.of()), group, error);
            throw new StreamsException(
                    "The task assignor " + assignor.getClass().getName() + " returned an invalid assignment: " + error);
        }
        assigned.assignment().forEach(process -> divide(process, view.threadsOf(process.processId())));
        Set<TaskId> idle = new TreeSet<>(view.allTasks().keySet());
        shares.values().forEach(share -> idle.removeAll(share.active()));
        if (!idle.isEmpty()) {
            LOG.warn(
                    "The tasks {} do not run, because {} gave them to no instance",
                    idle,
                    assignor.getClass().getName());
        }
    }

    /** The configured assignor, if any. */
    static Optional<TaskAssignor> load(StreamsConfig config) {
        return Optional.ofNullable(config.getString(StreamsConfig.TASK_ASSIGNOR_CLASS_CONFIG))
                .map(name -> {
                    try {
                        TaskAssignor assignor = Utils.newInstance(name, TaskAssignor.class);
                        assignor.configure(config.originals());
                        return assignor;
                    } catch (ClassNotFoundException | ClassCastException e) {
                        throw new ConfigException(
                                StreamsConfig.TASK_ASSIGNOR_CLASS_CONFIG,
                                name,
                                "name a class that implements TaskAssignor");
                    }
                });
    }

    private void divide(KafkaStreamsAssignment process, List<StickyAssignment.Member> threads) {
        shares.putAll(ThreadShares.of(
                threads,
                new StickyAssignment.Share(
                        ids(process, AssignedTask.Type.ACTIVE), ids(process, AssignedTask.Type.STANDBY), Set.of())));
        process.followupRebalanceDeadline()
                .ifPresent(time -> followUps.put(threads.get(0).id(), time.toEpochMilli()));
    }

    private static Set<TaskId> ids(KafkaStreamsAssignment process, AssignedTask.Type type) {
        return process.tasks().values().stream()
                .filter(task -> task.type() == type)
                .map(AssignedTask::id)
                .collect(Collectors.toSet());
    }

    Map<String, StickyAssignment.Share> shares() {
        return shares;
    }

    /** The members that ask for a later rebalance, and when. */
    Map<String, Long> followUps() {
        return followUps;
    }

    /** Shows the assignor what the members will get. */
    GroupAssignment confirm(GroupAssignment result) {
        assignor.onAssignmentComputed(result, group, AssignmentError.NONE);
        return result;
    }
}
