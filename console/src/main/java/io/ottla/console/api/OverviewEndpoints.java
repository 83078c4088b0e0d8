package io.ottla.console.api;

import io.ottla.console.monitor.ClusterMonitor;
import io.ottla.console.monitor.Diagnosis;
import io.ottla.console.monitor.NodeSample;
import io.ottla.parts.ClusterFacts;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Right;
import io.ottla.web.endpoint.Rights;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/** Who calls, and how the cluster is doing. Nodes and traffic need DESCRIBE on the cluster. */
record OverviewEndpoints(Backend backend) {
    record Session(
            @Nullable String user,
            String clusterId,
            int nodeId,
            boolean secured,
            @Nullable String clusterName,
            String clusterColour) {}

    record ProblemList(
            List<Diagnosis.Problem> problems, @Nullable String clusterName) {}

    record Overview(
            List<Diagnosis.Problem> problems,
            int topics,
            int partitions,
            List<NodeRow> nodes,
            List<ClusterMonitor.Rates> history,
            boolean hasSchemas,
            long internalTopics,
            List<ClusterMonitor.ErrorCount> errors) {}

    record NodeRow(
            int id,
            String address,
            String state,
            boolean controller,
            long leaders,
            long replicas,
            @Nullable Long sizeBytes,
            long diskTotalBytes,
            long diskFreeBytes,
            @Nullable Long repairs,
            @Nullable String version) {}

    List<Endpoint> all() {
        return List.of(
                backend.getLocal("/session", "Identify the caller, the cluster and the node", this::session)
                        .answering("ConsoleSession")
                        .needs(Right.NONE),
                backend.getMonitored("/overview", "Show problems, nodes and traffic", this::overview)
                        .asking("history")
                        .answering("ConsoleOverview")
                        .needs(Right.NONE),
                backend.getMonitored(
                                "/problems",
                                "List what is wrong",
                                call -> new ProblemList(
                                        new Problems(backend, call).list(),
                                        backend.node().facts().label().name()))
                        .answering("ConsoleProblems")
                        .needs(Right.to(AclOperation.DESCRIBE, call -> AclResource.CLUSTER)));
    }

    private Session session(Call call) {
        String user = call.caller().equals(Caller.ANONYMOUS)
                ? null
                : Caller.principal(call.caller()).replaceFirst("^User:", "");
        ClusterFacts.Label label = backend.node().facts().label();
        return new Session(
                user,
                backend.node().clusterId(),
                backend.node().peers().ownId(),
                !call.rights().authority().equals(Rights.ALL.authority()),
                label.name(),
                label.colour());
    }

    private Overview overview(Call call) {
        boolean seesCluster = call.rights().may(AclOperation.DESCRIBE, AclResource.CLUSTER);
        boolean withHistory = Parameters.flag(call, "history") && seesCluster;
        Map<Integer, NodeSample> samples = backend.monitor().sample().nodes();
        List<ClusterFacts.Node> nodes = backend.node().facts().nodes();
        List<ClusterFacts.Node> shown = seesCluster ? nodes : List.of();
        List<ClusterFacts.Topic> topics = backend.visibleTopics(call);
        List<ClusterFacts.Partition> partitions = (seesCluster
                        ? backend.node().facts().topics()
                        : topics)
                .stream().flatMap(topic -> topic.partitions().stream()).toList();
        Map<Integer, Long> leaders = partitions.stream()
                .collect(Collectors.groupingBy(ClusterFacts.Partition::leader, Collectors.counting()));
        Map<Integer, Long> replicas = new HashMap<>();
        partitions.forEach(one -> one.replicas().forEach(id -> replicas.merge(id, 1L, Long::sum)));
        return new Overview(
                new Problems(backend, call).list(),
                topics.size(),
                topics.stream().mapToInt(topic -> topic.partitions().size()).sum(),
                shown.stream()
                        .map(node -> row(
                                node,
                                samples.get(node.id()),
                                leaders.getOrDefault(node.id(), 0L),
                                replicas.getOrDefault(node.id(), 0L)))
                        .toList(),
                withHistory ? backend.monitor().traffic() : List.of(),
                backend.hasSchemas(),
                topics.stream().filter(topic -> topic.name().startsWith("_")).count(),
                withHistory ? backend.monitor().errors() : List.of());
    }

    /** Shows the node's fullest disk. Several directories may share one, so a sum would mislead. */
    private static NodeRow row(ClusterFacts.Node node, @Nullable NodeSample sample, long leaders, long replicas) {
        Optional<NodeSample> known = Optional.ofNullable(sample);
        Optional<ClusterFacts.Disk> disk = known.stream()
                .flatMap(one -> one.disks().stream())
                .filter(one -> !one.failed())
                .min(Comparator.comparingLong(ClusterFacts.Disk::freeBytes));
        String unfenced = known.isPresent() ? "up" : "not_answering";
        return new NodeRow(
                node.id(),
                node.address(),
                node.up() ? unfenced : "down",
                node.controller(),
                leaders,
                replicas,
                known.map(one -> one.topicBytes().values().stream()
                                .mapToLong(Long::longValue)
                                .sum())
                        .orElse(null),
                disk.map(ClusterFacts.Disk::totalBytes).orElse(0L),
                disk.map(ClusterFacts.Disk::freeBytes).orElse(0L),
                known.map(NodeSample::repairs).orElse(null),
                known.map(NodeSample::version).orElse(null));
    }
}
