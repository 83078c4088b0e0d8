package io.ottla.console.monitor;

import io.ottla.console.monitor.Diagnosis.Problem;
import io.ottla.parts.ClusterFacts;
import io.ottla.web.health.NodeWarnings;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Turns the warnings of the nodes into problems: one for each kind, which names the oldest warning and counts the rest. */
public final class WarningProblems {
    /** {@link Diagnosis} reports these from the disks and the metadata. */
    private static final Set<String> DIAGNOSED = Set.of("log_directory", "no_leader");

    private static final String VOTERS = "too_few_voters";
    private static final String CONTROLLER = "no_controller";

    private static final String IN_GROUP = " in group ";

    private record Wording(String severity, String headline, String remedy) {}

    private record Reported(int node, NodeWarnings.Entry warning) {}

    private WarningProblems() {}

    /** The problems in the samples of these nodes. */
    public static List<Problem> of(List<ClusterFacts.Node> nodes, Map<Integer, NodeSample> samples) {
        Map<String, List<Reported>> byKind = new TreeMap<>();
        Map<String, Integer> counts = new TreeMap<>();
        for (ClusterFacts.Node node : nodes) {
            NodeWarnings warnings = Optional.ofNullable(samples.get(node.id()))
                    .map(NodeSample::warnings)
                    .orElse(NodeWarnings.NONE);
            warnings.counts().forEach((kind, count) -> counts.merge(kind, count, Integer::sum));
            for (NodeWarnings.Entry warning : warnings.oldest()) {
                byKind.computeIfAbsent(warning.kind(), kind -> new ArrayList<>())
                        .add(new Reported(node.id(), warning));
            }
        }
        byKind.keySet().removeAll(DIAGNOSED);
        List<Problem> problems = new ArrayList<>();
        byKind.forEach((kind, reported) -> problems.add(problem(kind, reported, counts.getOrDefault(kind, 1))));
        return problems;
    }

    private static Problem problem(String kind, List<Reported> reported, int count) {
        Reported oldest = reported.stream()
                .min(Comparator.comparingLong(one -> one.warning().sinceMs()))
                .orElseThrow();
        NodeWarnings.Entry warning = oldest.warning();
        String more = count > 1 ? " and " + (count - 1) + " more" : "";
        // Every node reports the same voters.
        String where = switch (kind) {
            case VOTERS -> warning.subject();
            case CONTROLLER -> "on node " + oldest.node() + more;
            default -> warning.subject() + " on node " + oldest.node() + more;
        };
        Wording wording = wording(kind);
        Problem problem = new Problem(
                wording.severity(),
                wording.headline() + ": " + where,
                "Reason: " + warning.reason() + ". " + wording.remedy(),
                warning.topic(),
                warning.sinceMs());
        int group = kind.equals("stalled_queue") ? warning.subject().indexOf(IN_GROUP) : -1;
        return group < 0 ? problem : problem.at("groups", warning.subject().substring(group + IN_GROUP.length()));
    }

    static String severity(String kind) {
        return wording(kind).severity();
    }

    /** A newer node may report a kind that this one does not know. */
    private static Wording wording(String kind) {
        return switch (kind) {
            case CONTROLLER ->
                new Wording(
                        Diagnosis.CRITICAL,
                        "No controller is heard",
                        "Start the voters that are down, or repair the network to them. If most of them have lost their journals, use ottla cluster recover.");
            case VOTERS ->
                new Wording(
                        Diagnosis.WARNING,
                        "The metadata journal lacks voters",
                        "Start or mend that node before you stop another.");
            case "stalled_directory" ->
                new Wording(
                        Diagnosis.CRITICAL,
                        "A disk does not answer",
                        "Check the disk or its volume. Partitions without a replica elsewhere stand still.");
            case "full_disk" ->
                new Wording(Diagnosis.CRITICAL, "A disk is full", "Writes go on by themselves once there is room.");
            case "offline_replica" ->
                new Wording(
                        Diagnosis.CRITICAL,
                        "A replica is offline",
                        "Remove the cause. Restart the node if the replica does not return.");
            case "damaged_replica" ->
                new Wording(
                        Diagnosis.CRITICAL,
                        "A replica is damaged",
                        "Start a node whose replica has these records. Without one, put the file back, or use 'ottla log salvage'.");
            case "cut_records" ->
                new Wording(
                        Diagnosis.WARNING,
                        "Committed records were cut",
                        "Read them back from that folder if you need them, then delete it or move it away.");
            case "stalled_follower" ->
                new Wording(
                        Diagnosis.WARNING,
                        "A follower cannot fetch",
                        "Check the leader, the network to it, and the follower's disk.");
            case "broken_link" ->
                new Wording(
                        Diagnosis.WARNING,
                        "Two nodes cannot reach each other",
                        "Repair the network between them before you stop another node.");
            case "clock" ->
                new Wording(Diagnosis.WARNING, "A clock is wrong", "Set it, and check the node's time service.");
            case "placement" ->
                new Wording(
                        Diagnosis.WARNING,
                        "Replicas or votes are not where they should be",
                        "The page Balance shows what is planned.");
            case "stalled_queue" ->
                new Wording(
                        Diagnosis.CRITICAL,
                        "A queue stands still",
                        "Remove the cause; the queue then goes on by itself.");
            case "unready_streams_group" ->
                new Wording(
                        Diagnosis.WARNING,
                        "A streams group gets no tasks",
                        "Create or repair the topics; the group is then assigned.");
            case "memory" ->
                new Wording(
                        Diagnosis.WARNING,
                        "The heap is nearly short",
                        "Stop the program that fills it, delete what is unused, or raise the heap.");
            case "tiered_storage" ->
                new Wording(
                        Diagnosis.WARNING,
                        "The store needs attention",
                        "'ottla tier status' shows each tiered partition, and the backup.");
            case "store_replication" ->
                new Wording(
                        Diagnosis.WARNING,
                        "Replication bypasses the store",
                        "No record is at risk. The traffic between zones costs money until the cause is removed.");
            case "flush" -> new Wording(Diagnosis.CRITICAL, "Flushing fails", "Check the disk and its free space.");
            case "retention" ->
                new Wording(
                        Diagnosis.WARNING,
                        "Retention removes nothing",
                        "Old data stays on the disk until the cause is removed.");
            case "compaction" ->
                new Wording(Diagnosis.WARNING, "Compaction fails", "The log grows until the cause is removed.");
            default -> new Wording(Diagnosis.WARNING, "Warning " + kind, "See the node's log.");
        };
    }
}
