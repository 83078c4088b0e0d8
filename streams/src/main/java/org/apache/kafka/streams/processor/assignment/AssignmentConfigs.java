package org.apache.kafka.streams.processor.assignment;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.streams.StreamsConfig;
import org.jspecify.annotations.Nullable;

/** The settings that concern an assignor. The constructors refuse what {@link StreamsConfig} refuses. */
public class AssignmentConfigs {
    private final long acceptableRecoveryLag;
    private final int maxWarmupReplicas;
    private final int numStandbyReplicas;
    private final long probingRebalanceIntervalMs;
    private final List<String> tags;
    private final OptionalInt trafficCost;
    private final OptionalInt nonOverlapCost;
    private final String strategy;

    /** Takes every setting; the two costs may be absent. */
    public AssignmentConfigs(
            long acceptableRecoveryLag,
            int maxWarmupReplicas,
            int numStandbyReplicas,
            long probingRebalanceIntervalMs,
            List<String> rackAwareAssignmentTags,
            OptionalInt rackAwareTrafficCost,
            OptionalInt rackAwareNonOverlapCost,
            String rackAwareAssignmentStrategy) {
        ConfigDef rules = StreamsConfig.configDef();
        check(rules, StreamsConfig.ACCEPTABLE_RECOVERY_LAG_CONFIG, acceptableRecoveryLag);
        check(rules, StreamsConfig.MAX_WARMUP_REPLICAS_CONFIG, maxWarmupReplicas);
        check(rules, StreamsConfig.NUM_STANDBY_REPLICAS_CONFIG, numStandbyReplicas);
        check(rules, StreamsConfig.PROBING_REBALANCE_INTERVAL_MS_CONFIG, probingRebalanceIntervalMs);
        check(rules, StreamsConfig.RACK_AWARE_ASSIGNMENT_TAGS_CONFIG, rackAwareAssignmentTags);
        check(rules, StreamsConfig.RACK_AWARE_ASSIGNMENT_STRATEGY_CONFIG, rackAwareAssignmentStrategy);
        this.acceptableRecoveryLag = acceptableRecoveryLag;
        this.maxWarmupReplicas = maxWarmupReplicas;
        this.numStandbyReplicas = numStandbyReplicas;
        this.probingRebalanceIntervalMs = probingRebalanceIntervalMs;
        this.tags = rackAwareAssignmentTags;
        this.trafficCost = Objects.requireNonNullElse(rackAwareTrafficCost, OptionalInt.empty());
        this.nonOverlapCost = Objects.requireNonNullElse(rackAwareNonOverlapCost, OptionalInt.empty());
        this.strategy = rackAwareAssignmentStrategy;
    }

    /** Takes every setting, with both costs. */
    public AssignmentConfigs(
            long acceptableRecoveryLag,
            int maxWarmupReplicas,
            int numStandbyReplicas,
            long probingRebalanceIntervalMs,
            List<String> rackAwareAssignmentTags,
            int rackAwareTrafficCost,
            int rackAwareNonOverlapCost,
            String rackAwareAssignmentStrategy) {
        this(
                acceptableRecoveryLag,
                maxWarmupReplicas,
                numStandbyReplicas,
                probingRebalanceIntervalMs,
                rackAwareAssignmentTags,
                OptionalInt.of(rackAwareTrafficCost),
                OptionalInt.of(rackAwareNonOverlapCost),
                rackAwareAssignmentStrategy);
    }

    /** Settings under which traffic between racks does not count. */
    public AssignmentConfigs(
            Long acceptableRecoveryLag,
            Integer maxWarmupReplicas,
            Integer numStandbyReplicas,
            Long probingRebalanceIntervalMs,
            List<String> rackAwareAssignmentTags) {
        this(
                acceptableRecoveryLag,
                maxWarmupReplicas,
                numStandbyReplicas,
                probingRebalanceIntervalMs,
                rackAwareAssignmentTags,
                OptionalInt.empty(),
                OptionalInt.empty(),
                StreamsConfig.RACK_AWARE_ASSIGNMENT_STRATEGY_NONE);
    }

    /** Reads the settings of an application. */
    public static AssignmentConfigs of(StreamsConfig configs) {
        return new AssignmentConfigs(
                configs.getLong(StreamsConfig.ACCEPTABLE_RECOVERY_LAG_CONFIG),
                configs.getInt(StreamsConfig.MAX_WARMUP_REPLICAS_CONFIG),
                configs.getInt(StreamsConfig.NUM_STANDBY_REPLICAS_CONFIG),
                configs.getLong(StreamsConfig.PROBING_REBALANCE_INTERVAL_MS_CONFIG),
                configs.getList(StreamsConfig.RACK_AWARE_ASSIGNMENT_TAGS_CONFIG),
                ifSet(configs.getInt(StreamsConfig.RACK_AWARE_ASSIGNMENT_TRAFFIC_COST_CONFIG)),
                ifSet(configs.getInt(StreamsConfig.RACK_AWARE_ASSIGNMENT_NON_OVERLAP_COST_CONFIG)),
                configs.getString(StreamsConfig.RACK_AWARE_ASSIGNMENT_STRATEGY_CONFIG));
    }

    private static OptionalInt ifSet(@Nullable Integer value) {
        return value == null ? OptionalInt.empty() : OptionalInt.of(value);
    }

    private static void check(ConfigDef rules, String name, Object value) {
        Optional.ofNullable(rules.configKeys().get(name))
                .map(key -> key.validator)
                .ifPresent(rule -> rule.ensureValid(name, value));
    }

    /** The lag, in records, up to which a copy of a task's state counts as caught up. */
    public long acceptableRecoveryLag() {
        return acceptableRecoveryLag;
    }

    /** How many extra copies may catch up at a time, so that tasks can move to them. */
    public int maxWarmupReplicas() {
        return maxWarmupReplicas;
    }

    /** How many standbys each task with a changelog should have. */
    public int numStandbyReplicas() {
        return numStandbyReplicas;
    }

    /** The time between rebalances that look for copies that have caught up. */
    public long probingRebalanceIntervalMs() {
        return probingRebalanceIntervalMs;
    }

    /** The client tags in which the copies of a task should differ. */
    public List<String> rackAwareAssignmentTags() {
        return tags;
    }

    /** The cost of reading one partition from another rack. */
    public OptionalInt rackAwareTrafficCost() {
        return trafficCost;
    }

    /** The cost of moving one task to save traffic. */
    public OptionalInt rackAwareNonOverlapCost() {
        return nonOverlapCost;
    }

    /** One of {@code none}, {@code min_traffic} and {@code balance_subtopology}. */
    public String rackAwareAssignmentStrategy() {
        return strategy;
    }

    @Override
    public String toString() {
        return "acceptable lag " + acceptableRecoveryLag + ", " + maxWarmupReplicas + " warm-ups, " + numStandbyReplicas
                + " standbys, probing every " + probingRebalanceIntervalMs + " ms, tags " + tags + ", rack strategy "
                + strategy + ", traffic cost " + trafficCost + ", non-overlap cost " + nonOverlapCost;
    }
}
