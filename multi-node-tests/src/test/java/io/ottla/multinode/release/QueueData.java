package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;

/**
 * A share group on six jobs. Its workers hold job 0, have accepted 1, rejected 2 and released 3. Nobody has had 4 and 5. So its state
 * has a record of each kind above its start offset.
 */
final class QueueData {
    private static final String JOBS = "jobs";
    private static final String LETTERS = "dlq.jobs";
    private static final Map<String, String> GROUP_SETTINGS = Map.of(
            "share.auto.offset.reset", "earliest",
            "share.record.lock.duration.ms", "60000",
            "errors.deadletterqueue.topic.name", LETTERS,
            "errors.deadletterqueue.copy.record.enable", "true");

    private QueueData() {}

    static NodeSettings enable(NodeSettings settings) {
        return settings.with("share.coordinator.state.topic.num.partitions", "3");
    }

    /** Makes the group, the topic of its dead letters, and the jobs. */
    static void create(OttlaProcess node, int replicas) {
        JavaClients.createTopic(node.bootstrap(), new NewTopic(JOBS, 1, (short) replicas));
        JavaClients.createTopic(
                node.bootstrap(),
                new NewTopic(LETTERS, 1, (short) replicas)
                        .configs(Map.of("errors.deadletterqueue.group.enable", "true")));
        try (Admin admin = JavaClients.admin(node.bootstrap())) {
            List<AlterConfigOp> settings = GROUP_SETTINGS.entrySet().stream()
                    .map(one ->
                            new AlterConfigOp(new ConfigEntry(one.getKey(), one.getValue()), AlterConfigOp.OpType.SET))
                    .toList();
            JavaClients.get(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, "queued"), settings))
                    .all());
        }
        JavaClients.produce(node.bootstrap(), JOBS, 0, 6);
    }

    static void write(OttlaProcess node, int replicas) {
        create(node, replicas);
        Map<Integer, JsonNode> jobs = lease(node, 4);
        decide(node, jobs.get(1), "accept");
        decide(node, jobs.get(2), "reject");
        decide(node, jobs.get(3), "release");
        awaitLetters(node, 2);
    }

    /** Checks that exactly the unfinished jobs are delivered, with their counts, and that dead letters go on. */
    static void assertWhole(OttlaProcess node) {
        Map<Integer, JsonNode> jobs = lease(node, 4);
        assertThat(jobs.keySet()).containsExactly(0, 3, 4, 5);
        assertThat(jobs.get(3).get("delivery_count").asInt()).isEqualTo(2);
        assertThat(jobs.get(4).get("delivery_count").asInt()).isEqualTo(1);
        jobs.forEach((offset, job) -> decide(node, job, offset == 0 ? "reject" : "accept"));
        awaitLetters(node, 2, 0);
    }

    /** So many jobs by their offsets. */
    static Map<Integer, JsonNode> lease(OttlaProcess node, int count) {
        Map<Integer, JsonNode> jobs = new TreeMap<>();
        await().atMost(ClusterOfProcesses.WITHIN).until(() -> {
            ask(node, count - jobs.size())
                    .get("data")
                    .forEach(job -> jobs.put(job.get("offset").asInt(), job));
            return jobs.size() == count;
        });
        return jobs;
    }

    /** The answer to one call for up to so many jobs. */
    static JsonNode ask(OttlaProcess node, int count) {
        return ReleaseData.http(
                node, group(node) + "/topics/" + JOBS + "/records?timeout_ms=1000&max_records=" + count);
    }

    static void decide(OttlaProcess node, JsonNode job, String verdict) {
        ReleaseData.http(node, group(node) + "/receipts/" + job.get("receipt").asText() + "/" + verdict, "-X", "POST");
    }

    static void awaitLetters(OttlaProcess node, Integer... offsets) {
        var jobs = JavaClients.readAll(node.bootstrap(), JOBS);
        List<String> expected = List.of(offsets).stream()
                .map(offset -> jobs.get(offset).value())
                .toList();
        // A crash may come between a letter and the note that it is written.
        await().atMost(ClusterOfProcesses.WITHIN)
                .untilAsserted(() -> assertThat(JavaClients.readAll(node.bootstrap(), LETTERS).stream()
                                .map(letter -> letter.value())
                                .distinct())
                        .containsExactlyInAnyOrderElementsOf(expected));
    }

    private static String group(OttlaProcess node) {
        return "/v3/clusters/" + ReleaseData.clusterId(node) + "/share-groups/queued";
    }
}
