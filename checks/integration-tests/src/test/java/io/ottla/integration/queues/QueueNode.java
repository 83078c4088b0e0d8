package io.ottla.integration.queues;

import io.ottla.testkit.OttlaCluster;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;

/** One node for all tests of a class. */
abstract class QueueNode {
    static OttlaCluster cluster;
    static Admin admin;

    static void start(OttlaCluster.Builder node) {
        cluster = node.set("auto.create.topics.enable", "false")
                .set("group.share.min.record.lock.duration.ms", "1000")
                // Raw workers repeat no request, and a busy machine may take more than 5 s for a coordinator's write.
                .set("offsets.commit.timeout.ms", "60000")
                .set("share.coordinator.write.timeout.ms", "60000")
                .start();
        admin = Admin.create(Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    static TestQueue queue(String name, String... settings) throws Exception {
        return TestQueue.create(cluster, admin, name, settings);
    }
}
