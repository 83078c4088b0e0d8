package io.ottla.console.api;

import io.ottla.clients.admin.DeadLetterTopic;
import io.ottla.console.monitor.ClusterSample;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.metrics.ShareStats;
import java.util.List;
import org.apache.kafka.common.acl.AclOperation;
import org.jspecify.annotations.Nullable;

/** How a share group's partitions stand at their leaders, and its dead-letter topic. */
record GroupDeliveries(Backend backend) {
    /**
     * Lists the partitions that members use or that owe dead letters.
     *
     * @param incomplete whether a node did not answer, so that partitions may be missing
     */
    record Deliveries(
            String clusterId,
            List<ShareStats.Partition> data,
            boolean incomplete,
            @Nullable DeadLetterTopic deadLetters) {}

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
                backend.withAdmin(call, admin -> DeadLetterTopic.of(admin, group))
                        .orElse(null));
    }
}
