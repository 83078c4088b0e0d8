package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.OttlaProcess;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;

/** A queue whose HTTP worker does one job at a time, while the nodes change their versions. */
final class SteadyQueue {
    private static final String NAME = "steady";

    private final String group;
    private int jobs;

    private SteadyQueue(String clusterId) {
        this.group = "/v3/clusters/" + clusterId + "/share-groups/" + NAME;
    }

    static SteadyQueue create(OttlaProcess node, int replicas) {
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            List<AlterConfigOp> settings = List.of(
                    new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET),
                    new AlterConfigOp(
                            new ConfigEntry("share.record.lock.duration.ms", "60000"), AlterConfigOp.OpType.SET));
            JavaClients.get(
                    admin.incrementalAlterConfigs(Map.of(new ConfigResource(ConfigResource.Type.GROUP, NAME), settings))
                            .all());
        }
        JavaClients.createTopic(node.bootstrap(), new NewTopic(NAME, 1, (short) replicas));
        return new SteadyQueue(ReleaseData.clusterId(node));
    }

    /** Writes a job, and checks that it is the next to be delivered. */
    JsonNode leaseNewJob(OttlaProcess node, String options) {
        JavaClients.produce(node.bootstrap(), NAME, 0, 1);
        return lease(node, options, jobs++);
    }

    /** Checks that this job is the next to be delivered once more. */
    JsonNode leaseAgain(OttlaProcess node, JsonNode job) {
        return lease(node, "", job.path("offset").asInt());
    }

    private JsonNode lease(OttlaProcess node, String options, int offset) {
        String records = group + "/topics/" + NAME + "/records?timeout_ms=1000" + options;
        JsonNode job = await().atMost(ClusterOfProcesses.WITHIN)
                .ignoreExceptionsInstanceOf(AssertionError.class)
                .until(() -> ReleaseData.http(node, records).path("data").path(0), JsonNode::isObject);
        assertThat(job.path("offset").asInt()).isEqualTo(offset);
        return job;
    }

    /** Fails unless the verdict is taken. */
    void say(OttlaProcess node, JsonNode job, String verdict) {
        ReleaseData.http(node, group + "/receipts/" + job.path("receipt").asText() + "/" + verdict, "-X", "POST");
    }

    void doOneJob(OttlaProcess node) {
        say(node, leaseNewJob(node, ""), "accept");
    }
}
