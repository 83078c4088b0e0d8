package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupAssignment;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.GroupSubscription;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.processor.assignment.ApplicationState;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsState;
import org.apache.kafka.streams.processor.assignment.TaskAssignor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An application assigns its tasks itself. */
@Tag("nodes")
@Tag("part:streams")
class AssignorTest extends OnCluster {
    private static final String REPORTS = "test.reports";
    private static final String RUNNING = "{role=work} 1 {0_0=-2, 0_1=-2}";

    private final Queue<String> reports = new ConcurrentLinkedQueue<>();

    /** Gives all tasks to the instances with the tag role=work, and asks once for another rebalance. */
    public static final class ByRole implements TaskAssignor {
        private Queue<String> reports;

        @SuppressWarnings("unchecked") // The test passes its own queue.
        @Override
        public void configure(Map<String, ?> configs) {
            reports = (Queue<String>) configs.get(REPORTS);
        }

        @Override
        public TaskAssignment assign(ApplicationState application) {
            List<KafkaStreamsAssignment> result = new ArrayList<>();
            for (KafkaStreamsState instance :
                    application.kafkaStreamsStates(true).values()) {
                boolean works = instance.clientTags().get("role").equals("work");
                reports.add(instance.clientTags() + " " + instance.numProcessingThreads() + " "
                        + new TreeMap<>(instance.statefulTasksToLagSums()));
                var given = KafkaStreamsAssignment.of(
                        instance.processId(),
                        application.allTasks().keySet().stream()
                                .map(task -> new AssignedTask(
                                        task, works ? AssignedTask.Type.ACTIVE : AssignedTask.Type.STANDBY))
                                .collect(Collectors.toSet()));
                result.add(
                        reports.contains(RUNNING)
                                ? given
                                : given.withFollowupRebalance(Instant.now().plusSeconds(2)));
            }
            return new TaskAssignment(result);
        }

        @Override
        public void onAssignmentComputed(
                GroupAssignment assignment, GroupSubscription subscription, AssignmentError error) {
            reports.add(error.name());
        }
    }

    private KafkaStreams startAs(String role, String name) {
        settings.put("task.assignor.class", ByRole.class.getName());
        settings.put(REPORTS, reports);
        settings.put("client.tag.role", role);
        settings.put("state.dir", folder.resolve(name).toString());
        return start(counter());
    }

    @Test
    void tasksRunWhereTheAssignorPutsThem() {
        Brokers.await(
                admin.createPartitions(Map.of(id, NewPartitions.increaseTo(2))).all());
        write("a");
        KafkaStreams worker = startAs("work", "first");
        awaitValue(worker, "a", 1L);
        // Only a rebalance that the assignor asked for can show it running tasks.
        await(() -> reports.contains(RUNNING));
        KafkaStreams spare = startAs("spare", "second");
        awaitValue(spare, "a", 1L);
        assertThat(activeTasks(worker)).hasSize(2);
        assertThat(activeTasks(spare)).isEmpty();
    }

    @Test
    void anInvalidAssignmentFailsTheLeader() throws Exception {
        KafkaStreams first = startAs("work", "first");
        await(() -> first.state() == KafkaStreams.State.RUNNING);
        startAs("work", "second");
        assertThat(failure.get()).hasMessageContaining("ACTIVE_TASK_ASSIGNED_MULTIPLE_TIMES");
        assertThat(reports).contains("ACTIVE_TASK_ASSIGNED_MULTIPLE_TIMES");
    }

    @Test
    void aClassThatIsNoAssignorIsRefusedAtOnce() {
        settings.put("task.assignor.class", String.class.getName());
        assertThatThrownBy(() -> create(counter())).hasMessageContainingAll("task.assignor.class", "TaskAssignor");
    }
}
