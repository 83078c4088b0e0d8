package org.apache.kafka.streams.processor.assignment.assignors;

import io.ottla.streams.assignment.StickyPlacement;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.streams.processor.assignment.ApplicationState;
import org.apache.kafka.streams.processor.assignment.AssignmentConfigs;
import org.apache.kafka.streams.processor.assignment.KafkaStreamsAssignment;
import org.apache.kafka.streams.processor.assignment.ProcessId;
import org.apache.kafka.streams.processor.assignment.TaskAssignmentUtils;
import org.apache.kafka.streams.processor.assignment.TaskAssignmentUtils.RackAwareOptimizationParams;
import org.apache.kafka.streams.processor.assignment.TaskAssignor;

/** Balances tasks at once, and leaves as many as it can where their state is. It does not wait for copies to catch up. */
public class StickyTaskAssignor implements TaskAssignor {
    /** The cost of reading a partition from another rack, if the settings have none. */
    public static final int DEFAULT_STICKY_TRAFFIC_COST = 1;
    /** The cost of moving a task with stores, if the settings have none. */
    public static final int DEFAULT_STICKY_NON_OVERLAP_COST = 10;

    private final boolean keepsActiveTasks;

    /** An assignor that moves tasks for balance. */
    public StickyTaskAssignor() {
        this(false);
    }

    /** If told to preserve, it moves no running task and asks for another rebalance at once. */
    public StickyTaskAssignor(boolean mustPreserveActiveTaskAssignment) {
        keepsActiveTasks = mustPreserveActiveTaskAssignment;
    }

    @Override
    public TaskAssignment assign(ApplicationState applicationState) {
        Map<ProcessId, KafkaStreamsAssignment> shares = new TreeMap<>();
        StickyPlacement placement = new StickyPlacement(applicationState, shares);
        if (shares.isEmpty()) {
            return new TaskAssignment(List.of());
        }
        placement.placeActiveTasks(keepsActiveTasks);
        if (keepsActiveTasks) {
            placement.placeStandbys();
            shares.computeIfPresent(
                    Collections.min(shares.keySet()), (id, share) -> share.withFollowupRebalance(Instant.EPOCH));
        } else {
            RackAwareOptimizationParams costs = costs(applicationState);
            TaskAssignmentUtils.optimizeRackAwareActiveTasks(costs.forStatefulTasks(), shares);
            // A task without stores has nothing to restore, so any saving is worth its move.
            TaskAssignmentUtils.optimizeRackAwareActiveTasks(
                    costs.forStatelessTasks().withTrafficCostOverride(1).withNonOverlapCostOverride(0), shares);
            placement.placeStandbys();
            TaskAssignmentUtils.optimizeRackAwareStandbyTasks(costs, shares);
        }
        return new TaskAssignment(shares.values());
    }

    private static RackAwareOptimizationParams costs(ApplicationState state) {
        AssignmentConfigs settings = state.assignmentConfigs();
        return RackAwareOptimizationParams.of(state)
                .withTrafficCostOverride(settings.rackAwareTrafficCost().orElse(DEFAULT_STICKY_TRAFFIC_COST))
                .withNonOverlapCostOverride(settings.rackAwareNonOverlapCost().orElse(DEFAULT_STICKY_NON_OVERLAP_COST));
    }
}
