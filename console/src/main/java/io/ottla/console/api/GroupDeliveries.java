package io.ottla.console.api;

import io.ottla.admin.group.QueueCounts;
import io.ottla.admin.topic.DeadLetterTopic;
import io.ottla.console.monitor.ClusterSample;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.metrics.ShareStats;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;

/** How a share group's partitions stand at their leaders, and its dead-letter topics. */
record GroupDeliveries(Backend backend) {
    /**
     * Lists the partitions that members use or that owe dead letters.
     *
     * @param incomplete whether a node did not answer, so that partitions may be missing
     * @param jobs of every partition; none if the group's coordinator does not answer
     * @param deadLetters the topic that the group names
     * @param ownDeadLetters those that the nodes have created for it
     */
    record Deliveries(
            String clusterId,
            List<ShareStats.Partition> data,
            boolean incomplete,
            List<QueueCounts.Partition> jobs,
            @Nullable DeadLetterTopic deadLetters,
            List<DeadLetterTopic> ownDeadLetters) {}

    Endpoint endpoint() {
        return backend.get(
                        "/group/deliveries",
                        "Show a share group's held records, dead letters and stalls",
                        this::deliveries)
                .asking("group")
                .answering("ConsoleDeliveries")
                .needs(Parameters.onGroup(AclOperation.DESCRIBE));
    }

    private Deliveries deliveries(Call call) {
        String group = Parameters.group(call);
        ClusterSample sample = backend.monitor().sample();
        return new Deliveries(
                backend.node().clusterId(),
                sample.queues()
                        .filter(one -> one.group().equals(group) && Backend.sees(call, one.topic()))
                        .sorted(ShareStats.Partition.ORDER)
                        .toList(),
                backend.node().facts().nodes().stream()
                        .anyMatch(node ->
                                node.up() && node.hasBroker() && !sample.nodes().containsKey(node.id())),
                jobs(call, group),
                backend.withAdmin(call, admin -> DeadLetterTopic.of(admin, group))
                        .orElse(null),
                backend.withAdmin(call, admin -> DeadLetterTopic.ownOf(admin, group)));
    }

    private List<QueueCounts.Partition> jobs(Call call, String group) {
        try {
            return QueueCounts.read(backend.node().clients().as(call.caller()), "ottla-console", group).stream()
                    .filter(one -> Backend.sees(call, one.topic()))
                    .toList();
        } catch (RetriableException unavailable) {
            return List.of();
        }
    }
}
