package io.ottla.web.metrics;

import io.ottla.web.metrics.BrokerStats.GroupCounts;
import io.ottla.web.metrics.BrokerStats.GroupOffset;
import io.ottla.web.metrics.BrokerStats.Groups;
import io.ottla.web.metrics.BrokerStats.Jobs;
import io.prometheus.metrics.model.snapshots.Labels;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** {@code kafka.coordinator.group:type=GroupMetadataManager}, and kafka_exporter's view of each group's offsets. */
record GroupFamilies(Groups groups, SeriesLimits limits, Omissions omissions) {
    private static final String COUNT = "kafka_coordinator_group_groupmetadatamanager_numgroups";
    private static final String COORDINATOR = "kafka_server_group_coordinator_metrics_";
    private static final String GROUP = "kafka_consumergroup_";
    private static final String QUEUE = "ottla_queue_jobs_";
    private static final Comparator<GroupOffset> ORDER = Comparator.comparing(GroupOffset::group)
            .thenComparing(GroupOffset::topic)
            .thenComparingInt(GroupOffset::partition);

    void gather(Families families) {
        groups.counts().ifPresent(counts -> gatherCounts(families, counts));
        Map<Labels, Integer> members =
                omissions.cutCounts("groups", limits.groupOffsets(), "consumergroup", groups.members());
        groups.counts()
                .ifPresent(counts -> omissions.leftOut(
                        "groups",
                        counts.byProtocol().values().stream()
                                        .mapToInt(Integer::intValue)
                                        .sum()
                                - members.size()));
        Map<Labels, GroupOffset> offsets = byPartition();
        Map<Labels, List<GroupOffset>> topics = byTopic();
        families.gauge(GROUP + "members", "Members of a group", members, Integer::doubleValue)
                .gauge(GROUP + "current_offset", "Offset a group committed", offsets, GroupOffset::committedOffset)
                .gaugeIfKnown(GROUP + "lag", "Records a group has not committed yet", offsets, GroupOffset::lag)
                .gauge(GROUP + "current_offset_sum", "Committed offsets of a topic", topics, GroupFamilies::offsetSum)
                .gaugeIfKnown(GROUP + "lag_sum", "Lag in all partitions of a topic", topics, GroupFamilies::lagSum);
        gatherQueues(families, offsets);
    }

    private static void gatherQueues(Families families, Map<Labels, GroupOffset> offsets) {
        Map<Labels, Jobs> queues = new LinkedHashMap<>();
        Map<Labels, Long> ages = new LinkedHashMap<>();
        Map<Labels, Long> dropped = new LinkedHashMap<>();
        Map<Labels, Long> letters = new LinkedHashMap<>();
        offsets.forEach((labels, offset) -> offset.jobs().ifPresent(jobs -> {
            queues.put(labels, jobs);
            jobs.oldestAgeMs().ifPresent(ms -> ages.put(labels, ms));
            jobs.deadLetters().ifPresent(open -> letters.put(labels, open));
            jobs.dropped().forEach((cause, count) -> dropped.put(labels.add("cause", cause), count));
        }));
        families.gauge(QUEUE + "waiting", "Jobs that may be delivered now", queues, Jobs::waiting)
                .gauge(QUEUE + "held", "Jobs that workers hold", queues, Jobs::held)
                .gauge(QUEUE + "delayed", "Jobs that wait for their next delivery", queues, Jobs::delayed)
                .gauge(QUEUE + "oldest_age_seconds", "Age of the oldest unfinished job", ages, ms -> ms / 1000.0)
                .gauge(
                        "ottla_queue_dead_letters",
                        "Dead letters that are neither redriven nor dismissed",
                        letters,
                        Long::doubleValue)
                .counter(QUEUE + "dropped", "Jobs that have ended without being accepted", dropped, Long::doubleValue);
    }

    private static void gatherCounts(Families families, GroupCounts counts) {
        families.gauge(COUNT, "Groups coordinated by this node", counts.total())
                .gauge(COUNT + "empty", "Groups without members", counts.empty())
                .gauge(COUNT + "stable", "Groups whose members know their assignment", counts.stable())
                .gauge(COUNT + "preparingrebalance", "Groups that gather members", counts.preparingRebalance())
                .gauge(
                        COUNT + "completingrebalance",
                        "Groups that wait for an assignment",
                        counts.completingRebalance())
                .gauge(COUNT + "dead", "Groups that are being removed", counts.dead())
                .gauge(
                        COORDINATOR + "group_count",
                        "Groups by protocol",
                        labelled("protocol", counts.byProtocol()),
                        Integer::doubleValue);
        counts.rebalances()
                .forEach((protocol, count) -> families.gauge(
                        COORDINATOR + GroupCounts.rebalancesName(protocol).replace('-', '_') + "_count",
                        "Rebalances of groups of this protocol",
                        count.doubleValue()));
        counts.byState()
                .forEach((protocol, states) -> families.gauge(
                        COORDINATOR + protocol + "_group_count",
                        "Groups of this protocol by state",
                        labelled("state", states),
                        Integer::doubleValue));
    }

    private static Map<Labels, Integer> labelled(String label, Map<String, Integer> counts) {
        return counts.entrySet().stream()
                .collect(Collectors.toMap(count -> Labels.of(label, count.getKey()), Map.Entry::getValue));
    }

    private Map<Labels, GroupOffset> byPartition() {
        Map<Labels, GroupOffset> shown = new LinkedHashMap<>();
        for (GroupOffset offset : omissions.cut("group_offsets", limits.groupOffsets(), groups.offsets(), ORDER)) {
            shown.put(topicLabels(offset).add("partition", Integer.toString(offset.partition())), offset);
        }
        return shown;
    }

    /** Sums also cover the partitions that are beyond the series limit. */
    private Map<Labels, List<GroupOffset>> byTopic() {
        Map<Labels, List<GroupOffset>> all =
                groups.offsets().stream().collect(Collectors.groupingBy(GroupFamilies::topicLabels));
        Comparator<List<GroupOffset>> order = Comparator.comparing(offsets -> offsets.get(0), ORDER);
        Map<Labels, List<GroupOffset>> shown = new LinkedHashMap<>();
        for (List<GroupOffset> offsets : omissions.cut("group_topics", limits.groupOffsets(), all.values(), order)) {
            shown.put(topicLabels(offsets.get(0)), offsets);
        }
        return shown;
    }

    private static Labels topicLabels(GroupOffset offset) {
        return Labels.of("consumergroup", offset.group(), "topic", offset.topic());
    }

    private static double offsetSum(List<GroupOffset> offsets) {
        return (double) offsets.stream().mapToLong(GroupOffset::committedOffset).sum();
    }

    /** Empty if the lag of any partition is unknown, because a partial sum would look like progress. */
    private static OptionalLong lagSum(List<GroupOffset> offsets) {
        long sum = 0;
        for (GroupOffset offset : offsets) {
            if (offset.lag().isEmpty()) {
                return OptionalLong.empty();
            }
            sum += offset.lag().getAsLong();
        }
        return OptionalLong.of(sum);
    }
}
