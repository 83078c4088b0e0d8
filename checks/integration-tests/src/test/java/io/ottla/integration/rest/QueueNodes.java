package io.ottla.integration.rest;

import io.ottla.integration.SmallClusters;
import io.ottla.testkit.OttlaCluster;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;

/** Three nodes for all tests of a class. */
abstract class QueueNodes {
    static final Duration PATIENCE = Duration.ofSeconds(90);

    static OttlaCluster nodes;
    static Admin admin;

    @BeforeAll
    static void start() {
        nodes = SmallClusters.builder()
                .brokers(3)
                .set("share.coordinator.state.topic.num.partitions", "1")
                .set("auto.create.topics.enable", "false")
                .set("group.share.min.record.lock.duration.ms", "1000")
                .set("errors.deadletterqueue.auto.create.topics.enable", "true")
                .start();
        admin = Admin.create(Map.of("bootstrap.servers", nodes.bootstrapServers()));
    }

    @AfterEach
    void startAll() {
        nodes.startAll();
    }

    @AfterAll
    static void stop() {
        admin.close();
        nodes.close();
    }

    static QueueCalls queue(String name, int partitions, String... settings) throws Exception {
        return new QueueCalls(nodes, admin, new NewTopic(name, partitions, (short) 3), settings);
    }
}
