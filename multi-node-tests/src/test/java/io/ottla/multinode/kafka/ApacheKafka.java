package io.ottla.multinode.kafka;

import static java.util.Map.entry;

import io.ottla.multinode.harness.Clients;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.awaitility.Awaitility;

/** A node of Apache Kafka 4.4.0, broker and controller in one. */
public final class ApacheKafka {
    private static final String PEER = "kafka-server";

    private ApacheKafka() {}

    /** Formats and starts a node, waits until it answers, and returns its {@code bootstrap.servers}. */
    public static String start(Peers peers, String name) {
        return start(peers, name, unchanged -> unchanged);
    }

    /** The same with adjusted settings. */
    public static String start(Peers peers, String name, UnaryOperator<Map<String, String>> adjustment) {
        return startNode(peers, name, adjustment).bootstrap();
    }

    /** A running node, which is also every coordinator. */
    public record Node(String bootstrap, PeerProcess process, Path data) {
        public void killAndRestart() {
            process.kill9();
            restart();
        }

        /** Starts it again after its end, and waits until it answers. */
        public void restart() {
            process.restart();
            awaitAnswer(bootstrap);
        }
    }

    public static Node startNode(Peers peers, String name) {
        return startNode(peers, name, unchanged -> unchanged);
    }

    /** Starts a node with adjusted settings. */
    public static Node startNode(Peers peers, String name, UnaryOperator<Map<String, String>> adjustment) {
        List<String> addresses = FreePorts.addresses(2);
        Path dir = peers.folder(name);
        Path file = dir.resolve("server.properties");
        PropertiesFile.write(
                file,
                adjustment.apply(Map.ofEntries(
                        entry("node.id", "1"),
                        entry("process.roles", "broker,controller"),
                        entry("listeners", "PLAINTEXT://" + addresses.get(0) + ",CONTROLLER://" + addresses.get(1)),
                        entry("controller.listener.names", "CONTROLLER"),
                        entry("controller.quorum.voters", "1@" + addresses.get(1)),
                        entry("log.dirs", dir.resolve("data").toString()),
                        entry("offsets.topic.replication.factor", "1"),
                        // The partitions of its own topics are what takes longest to come up.
                        entry("offsets.topic.num.partitions", "1"),
                        entry("transaction.state.log.num.partitions", "1"),
                        entry("share.coordinator.state.topic.num.partitions", "1"),
                        entry("transaction.state.log.replication.factor", "1"),
                        entry("transaction.state.log.min.isr", "1"),
                        entry("share.coordinator.state.topic.replication.factor", "1"),
                        entry("share.coordinator.state.topic.min.isr", "1"),
                        entry("group.share.min.heartbeat.interval.ms", "500"),
                        entry("group.share.heartbeat.interval.ms", "500"),
                        entry("group.share.min.record.lock.duration.ms", "1000"),
                        entry("group.streams.min.session.timeout.ms", "6000"),
                        entry("group.streams.session.timeout.ms", "6000"),
                        entry("group.streams.min.heartbeat.interval.ms", "500"),
                        entry("group.streams.heartbeat.interval.ms", "500"),
                        entry("group.initial.rebalance.delay.ms", "0"))));
        Clients.java(
                        PEER,
                        "kafka.tools.StorageTool",
                        "format",
                        "--cluster-id",
                        "MkU3OEVBNTcwNTJENDM2Qg",
                        "--config",
                        file.toString())
                .output();
        PeerProcess process = peers.start(dir, PEER, "kafka.Kafka", file.toString());
        awaitAnswer(addresses.get(0));
        return new Node(addresses.get(0), process, dir.resolve("data"));
    }

    static void awaitAnswer(String bootstrap) {
        try (Admin admin = JavaClients.admin(bootstrap)) {
            Awaitility.await("Apache Kafka")
                    .atMost(Duration.ofSeconds(90))
                    .ignoreExceptionsInstanceOf(KafkaException.class)
                    .until(() ->
                            !JavaClients.get(admin.describeCluster().nodes()).isEmpty());
        }
    }
}
