package io.ottla.streams.assignment;

import static io.ottla.streams.assignment.GivenApplication.texts;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.assignment.AssignmentConfigs;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment.AssignedTask;
import org.apache.kafka.streams.processor.assignment.TaskAssignmentUtils;
import org.apache.kafka.streams.processor.assignment.TaskAssignor.AssignmentError;
import org.apache.kafka.streams.processor.assignment.assignors.StickyTaskAssignor;
import org.junit.jupiter.api.Test;

class StickyTaskAssignorTest {
    @Test
    void aNewInstanceTakesOnlyTheSurplus() {
        var state = new GivenApplication(0, "none").statefulTasks(3).instancesThatHad("0_0 0_2", "0_1", "");
        assertThat(assign(state)).containsExactly("0_0", "0_1", "0_2");
    }

    @Test
    void standbysTakeOverTheTasksOfAnInstanceThatLeft() {
        var state = new GivenApplication(0, "none").statefulTasks(4).instancesThatHad("0_0 s0_3", "0_1 s0_2");
        assertThat(assign(state)).containsExactly("0_0 0_3", "0_1 0_2");
    }

    @Test
    void noTwoInstancesGetTheSameTasks() {
        var state = new GivenApplication(1, "none").statefulTasks(4).instancesThatHad("", "", "", "");
        assertThat(assign(state).stream().map(text -> text.replace("s", ""))).doesNotHaveDuplicates();
    }

    @Test
    void preservingMovesNothingAndAsksForAnotherRebalance() {
        var state = new GivenApplication(0, "none").statefulTasks(2).instancesThatHad("0_0 0_1", "");
        var shares = new StickyTaskAssignor(true).assign(state).assignment();
        assertThat(texts(shares)).containsExactly("0_0 0_1", "");
        assertThat(shares.stream().flatMap(share -> share.followupRebalanceDeadline().stream()))
                .containsExactly(Instant.EPOCH);
    }

    @Test
    void atDefaultCostsOnlyTasksWithoutStoresMoveToTheirRacks() {
        var settings = new AssignmentConfigs(
                0, 1, 0, 60_000, List.of(), OptionalInt.empty(), OptionalInt.empty(), "min_traffic");
        var state = new GivenApplication(settings)
                .instancesIn("a", "b")
                .task("0_0", true, "b")
                .task("0_1", true, "a")
                .task("1_0", false, "b")
                .task("1_1", false, "a");
        assertThat(assign(state)).containsExactly("0_0 1_1", "0_1 1_0");
    }

    @Test
    void everyTaskGetsOneOwnerAndItsStandbysAndEveryThreadItsShare() {
        for (int seed = 0; seed < 300; seed++) {
            Random random = new Random(seed);
            int standbys = random.nextInt(3);
            int instances = 1 + random.nextInt(6);
            int tasks = 1 + random.nextInt(40);
            var state = new GivenApplication(
                    standbys,
                    List.of("none", "min_traffic", "balance_subtopology").get(seed % 3));
            for (int task = 0; task < tasks; task++) {
                state.task(task % 3 + "_" + task, true, "r" + random.nextInt(3));
            }
            int threads = 0;
            for (int instance = 0; instance < instances; instance++) {
                int own = 1 + random.nextInt(3);
                threads += own;
                state.instance(own, someTasks(random), "r" + random.nextInt(3), Map.of());
            }
            var result = new StickyTaskAssignor().assign(state);
            assertThat(TaskAssignmentUtils.validateTaskAssignment(state, result))
                    .isEqualTo(AssignmentError.NONE);
            List<AssignedTask> all = new ArrayList<>();
            for (KafkaStreamsAssignment share : result.assignment()) {
                all.addAll(share.tasks().values());
                int own = state.kafkaStreamsStates(false).get(share.processId()).numProcessingThreads();
                assertThat(share.tasks().values().stream().filter(task -> task.type() == AssignedTask.Type.ACTIVE))
                        .as("seed %d", seed)
                        .hasSizeGreaterThanOrEqualTo(tasks / threads * own);
            }
            for (TaskId task : state.allTasks().keySet()) {
                assertThat(all).as("seed %d", seed).containsOnlyOnce(new AssignedTask(task, AssignedTask.Type.ACTIVE));
                assertThat(Collections.frequency(all, new AssignedTask(task, AssignedTask.Type.STANDBY)))
                        .as("seed %d", seed)
                        .isEqualTo(Math.min(standbys, instances - 1));
            }
        }
    }

    /** They may be claimed twice, or be gone from the topology. */
    private static String someTasks(Random random) {
        return random.ints(random.nextInt(15), 0, 40)
                .mapToObj(task -> (task % 2 == 0 ? "s" : "") + task % 3 + "_" + task)
                .collect(Collectors.joining(" "));
    }

    private static List<String> assign(GivenApplication state) {
        return texts(new StickyTaskAssignor().assign(state).assignment());
    }
}
