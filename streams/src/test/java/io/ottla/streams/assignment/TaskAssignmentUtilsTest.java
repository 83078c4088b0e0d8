package io.ottla.streams.assignment;

import static io.ottla.streams.assignment.GivenApplication.shares;
import static io.ottla.streams.assignment.GivenApplication.texts;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.streams.processor.assignment.AssignmentConfigs;
import org.apache.kafka.streams.processor.assignment.TaskAssignmentUtils;
import org.apache.kafka.streams.processor.assignment.TaskAssignmentUtils.RackAwareOptimizationParams;
import org.apache.kafka.streams.processor.assignment.TaskAssignor.AssignmentError;
import org.apache.kafka.streams.processor.assignment.TaskAssignor.TaskAssignment;
import org.junit.jupiter.api.Test;

class TaskAssignmentUtilsTest {
    @Test
    void identityKeepsWhatEachInstanceHad() {
        var state = new GivenApplication(1, "none").instancesThatHad("0_0 s0_1", "0_1", "");
        assertThat(texts(TaskAssignmentUtils.identityAssignment(state).values()))
                .containsExactly("0_0 s0_1", "0_1", "");
    }

    @Test
    void namesEachFaultOfAnAssignment() {
        assertThat(errorOf("0_0 1_0", "s0_0")).isEqualTo(AssignmentError.NONE);
        assertThat(errorOf("0_0", "0_0")).isEqualTo(AssignmentError.ACTIVE_TASK_ASSIGNED_MULTIPLE_TIMES);
        assertThat(errorOf("1_0", "s1_0")).isEqualTo(AssignmentError.INVALID_STANDBY_TASK);
        assertThat(errorOf("0_0 1_0")).isEqualTo(AssignmentError.MISSING_PROCESS_ID);
        assertThat(errorOf("0_0", "1_0", "")).isEqualTo(AssignmentError.UNKNOWN_PROCESS_ID);
        assertThat(errorOf("0_0", "7_7")).isEqualTo(AssignmentError.UNKNOWN_TASK_ID);
    }

    @Test
    void settingsOutOfRangeAreRefused() {
        assertThatThrownBy(() -> new AssignmentConfigs(0L, 0, 0, 60_000L, List.of()))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("max.warmup.replicas");
    }

    @Test
    void standbysGoToTheLeastLoadedInstances() {
        var state = new GivenApplication(1, "none")
                .instancesThatHad("", "", "")
                .task("0_0", true)
                .task("1_0", false);
        var shares = shares("0_0", "1_0");
        TaskAssignmentUtils.defaultStandbyTaskAssignment(state, shares);
        assertThat(texts(shares.values())).containsExactly("0_0", "1_0", "s0_0");
    }

    @Test
    void standbysGoToOtherZonesWhileThereAreAny() {
        assertThat(standbysInZones(1, "a", "a", "b", "c")).containsExactly("0_0", "", "s0_0", "");
        assertThat(standbysInZones(2, "a", "a", "b", "b", "c")).containsExactly("0_0", "", "s0_0", "", "s0_0");
        assertThat(standbysInZones(2, "a", "a", "b")).containsExactly("0_0", "s0_0", "s0_0");
        assertThat(standbysInZones(3, "a", "b")).containsExactly("0_0", "s0_0");
    }

    @Test
    void activeTasksMoveToTheirRacksIfThatIsWorthIt() {
        var costs = RackAwareOptimizationParams.of(crossed("min_traffic", "a", "b"));
        assertThat(optimized(costs, "0_0", "0_1")).containsExactly("0_1", "0_0");
        assertThat(optimized(costs.withNonOverlapCostOverride(10), "0_0", "0_1"))
                .containsExactly("0_0", "0_1");
        assertThat(optimized(costs.forStatelessTasks(), "0_0", "0_1")).containsExactly("0_0", "0_1");
    }

    @Test
    void aTaskThatMovesToItsStandbyLeavesOneBehind() {
        var costs = RackAwareOptimizationParams.of(crossed("min_traffic", "a", "b"));
        assertThat(optimized(costs, "0_0", "s0_0 0_1")).containsExactly("s0_0 0_1", "0_0");
    }

    @Test
    void nothingMovesWithoutAStrategyOrARack() {
        for (var state : List.of(crossed("none", "a", "b"), crossed("min_traffic", "a", ""))) {
            assertThat(optimized(RackAwareOptimizationParams.of(state), "0_0", "0_1"))
                    .containsExactly("0_0", "0_1");
        }
    }

    @Test
    void aTaskWithoutExactlyOneOwnerIsRefused() {
        var costs = RackAwareOptimizationParams.of(crossed("min_traffic", "a", "b"));
        assertThatThrownBy(() -> optimized(costs, "0_0", "0_0")).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> optimized(costs.forStatefulTasks(), "0_0", ""))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void balancingSubtopologiesComesBeforeTraffic() {
        assertThat(subtopologiesInRacks("min_traffic")).containsExactly("0_0 0_1", "1_0 1_1");
        assertThat(subtopologiesInRacks("balance_subtopology")).containsExactly("0_0 1_0", "0_1 1_1");
    }

    @Test
    void standbysMoveToTheirRacksUnlessTheyWouldJoinAZoneOfAnotherCopy() {
        assertThat(standbysAfterExchange("z")).containsExactly("s0_1", "s0_0", "0_0", "0_1");
        assertThat(standbysAfterExchange("y")).containsExactly("s0_0", "s0_1", "0_0", "0_1");
    }

    private static AssignmentError errorOf(String... texts) {
        var state = new GivenApplication(1, "none")
                .instancesThatHad("", "")
                .task("0_0", true)
                .task("1_0", false);
        return TaskAssignmentUtils.validateTaskAssignment(
                state, new TaskAssignment(shares(texts).values()));
    }

    private static List<String> standbysInZones(int standbys, String... zones) {
        var state = new GivenApplication(standbys, "none", "zone").statefulTasks(1);
        Stream.of(zones).forEach(zone -> state.instance(1, "", "", Map.of("zone", zone)));
        var shares = shares("0_0");
        TaskAssignmentUtils.defaultStandbyTaskAssignment(state, shares);
        return texts(shares.values());
    }

    /** The first task's partition is in rack b, and the second's in rack a. */
    private static GivenApplication crossed(String strategy, String... racks) {
        return new GivenApplication(1, strategy, "zone")
                .instancesIn(racks)
                .task("0_0", true, "b")
                .task("0_1", true, "a");
    }

    private static List<String> optimized(RackAwareOptimizationParams costs, String... before) {
        var shares = shares(before);
        TaskAssignmentUtils.optimizeRackAwareActiveTasks(costs, shares);
        return texts(shares.values());
    }

    private static List<String> subtopologiesInRacks(String strategy) {
        var state = new GivenApplication(0, strategy)
                .instancesIn("a", "b")
                .task("0_0", true, "a")
                .task("0_1", true, "a")
                .task("1_0", true, "b")
                .task("1_1", true, "b");
        return optimized(RackAwareOptimizationParams.of(state), "0_0 1_0", "0_1 1_1");
    }

    private static List<String> standbysAfterExchange(String zoneOfFirstOwner) {
        var state = crossed("min_traffic")
                .instance(1, "", "a", Map.of("zone", "x"))
                .instance(1, "", "b", Map.of("zone", "y"))
                .instance(1, "", "c", Map.of("zone", zoneOfFirstOwner))
                .instance(1, "", "c", Map.of("zone", "z"));
        var shares = shares("s0_0", "s0_1", "0_0", "0_1");
        TaskAssignmentUtils.optimizeRackAwareStandbyTasks(RackAwareOptimizationParams.of(state), shares);
        return texts(shares.values());
    }
}
