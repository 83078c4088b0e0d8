package io.ottla.multinode.flow;

import static io.ottla.multinode.flow.ClusterPair.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Build;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.Clients;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.workload.Workload;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A flow between two Ottla nodes: killed brokers, a running MirrorMaker, a throttle and a plugin. */
@Tag("long")
@Tag("part:mirror")
class FlowOperationsIT {
    @RegisterExtension
    final Peers peers = new Peers();

    private final OttlaProcess source = OttlaProcess.start(LogCut.withoutFsync(NodeSettings.named("flow-east")));
    private final OttlaProcess target = OttlaProcess.start(LogCut.withoutFsync(NodeSettings.named("flow-west")));
    private final ClusterPair pair = new ClusterPair(source.bootstrap(), target.bootstrap());

    @AfterEach
    void stopNodes() {
        source.close();
        target.close();
    }

    @Test
    void theCopyStaysExactWhenTheSourceIsKilled() {
        copyThroughAKillOf(source);
    }

    @Test
    void theCopyStaysExactWhenTheTargetIsKilled() {
        copyThroughAKillOf(target);
    }

    @Test
    void waitsForAMirrorMakerWithoutExactlyOnceAndContinuesAtItsProgress() {
        JavaClients.createTopic(pair.source(), TOPIC, 1, Map.of());
        PeerProcess mirrorMaker = MirrorMaker.start(
                peers,
                "east",
                pair.source(),
                pair.target(),
                "here.exactly.once.source.support=disabled",
                "here.task.shutdown.graceful.timeout.ms=30000",
                "emit.heartbeats.enabled=false");
        writeAndAwaitCopy(100);

        PeerProcess flow = pair.startFlow(peers, "emit.heartbeats.enabled=false");
        Awaitility.await()
                .untilAsserted(
                        () -> assertThat(flow.log()).contains("waiting until the Connect group east-mm2 is empty"));
        writeAndAwaitCopy(100);
        mirrorMaker.terminate();
        writeAndAwaitCopy(100);
    }

    /** 200 records count more than 22,000 bytes. The bound is a lower one, so a slow machine cannot fail it. */
    @Test
    void keepsToItsThrottleAndLogsMissingAclsOnce() {
        JavaClients.createTopic(pair.source(), TOPIC, 1, Map.of());
        PeerProcess flow = pair.startFlow(
                peers,
                "ottla.bytes.per.second=2000",
                "sync.topic.acls.interval.seconds=1",
                "emit.heartbeats.enabled=false");
        writeAndAwaitCopy(1);

        long startNanos = System.nanoTime();
        writeAndAwaitCopy(200);
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos)).isGreaterThan(Duration.ofSeconds(8));
        assertThat(flow.log()).containsOnlyOnce("copies no ACLs");
    }

    @Test
    void loadsAFilterForMirrorMakerFromAJarInThePluginPath() {
        Path plugins = folderWithJarOf("OrdersFilter.java");
        JavaClients.createTopic(pair.source(), TOPIC, 1, Map.of());
        pair.startFlow(peers, "plugin.path=" + plugins, "topic.filter.class=OrdersFilter", "east->here.topics=none");
        writeAndAwaitCopy(10);
    }

    @Test
    void logsInWithACallbackHandlerFromThePluginPath() {
        String module = "org.apache.kafka.common.security.plain.PlainLoginModule required";
        String secured = FreePorts.addresses(1).get(0);
        target.restartWith(target.settings()
                .with("listeners", "PLAINTEXT://" + pair.target() + ",SASL_PLAINTEXT://" + secured)
                .with("sasl.enabled.mechanisms", "PLAIN")
                .with(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        module + " user_connect=\"from-the-vault\";"));
        JavaClients.createTopic(pair.source(), TOPIC, 1, Map.of());
        new ClusterPair(pair.source(), secured)
                .startFlow(
                        peers,
                        "plugin.path=" + folderWithJarOf("CompanyLogin.java"),
                        "here.security.protocol=SASL_PLAINTEXT",
                        "here.sasl.mechanism=PLAIN",
                        "here.sasl.jaas.config=" + module + ";",
                        "here.sasl.client.callback.handler.class=com.example.CompanyLogin");
        writeAndAwaitCopy(10);
    }

    @Test
    void aGroupReadsTheRecordsThatReplacedLostOnes() {
        TopicPartition partition = new TopicPartition(TOPIC, 0);
        JavaClients.createTopic(pair.source(), TOPIC, 1, Map.of());
        PeerProcess flow = pair.startFlow(peers, "offset-syncs.topic.location=target", "emit.heartbeats.enabled=false");
        for (int batch = 0; batch < 4; batch++) {
            writeAndAwaitCopy(25);
        }
        var last = JavaClients.readAll(pair.source(), TOPIC).get(99);
        try (Admin admin = JavaClients.admin(pair.source())) {
            JavaClients.get(admin.alterConsumerGroupOffsets(
                            "readers", Map.of(partition, new OffsetAndMetadata(100, last.leaderEpoch(), "")))
                    .all());
        }
        LogCut.killAndCut(source, partition, 0.6);
        source.restart();
        JavaClients.produce(pair.source(), TOPIC, 0, 70);
        Awaitility.await()
                .untilAsserted(() -> assertThat(JavaClients.readAll(pair.target(), ClusterPair.COPY))
                        .hasSize(170));
        assertThat(flow.log()).contains("offsets of orders-0");

        long firstNew =
                JavaClients.readAll(pair.target(), ClusterPair.COPY).get(100).offset();
        try (Admin admin = JavaClients.admin(pair.target())) {
            Awaitility.await()
                    .untilAsserted(() -> assertThat(JavaClients.get(
                                    admin.listConsumerGroupOffsets("readers").partitionsToOffsetAndMetadata()))
                            .containsValue(new OffsetAndMetadata(firstNew)));
        }
    }

    /** The marker of a transaction that was open at the power failure also aborts the records that lost their own. */
    @Test
    void recordsThatLostTheirCommitMarkerAreCopiedAgain() throws IOException {
        TopicPartition copy = new TopicPartition(ClusterPair.COPY, 0);
        JavaClients.createTopic(pair.source(), TOPIC, 1, Map.of());
        PeerProcess flow = pair.startFlow(peers, "emit.heartbeats.enabled=false");
        writeAndAwaitCopy(1);
        writeAndAwaitCopy(1);
        Path segment = target.folderOf(copy).orElseThrow().resolve("0".repeat(20) + ".log");
        long insideMarker = Files.size(segment) - 30;
        writeAndAwaitCopy(1);
        flow.terminate();
        var open = JavaClients.producer(pair.target(), Map.of("transactional.id", "east-mm2-MirrorSourceConnector-0"));
        open.initTransactions();
        open.beginTransaction();
        JavaClients.get(open.send(new ProducerRecord<>(copy.topic(), "in flight")));
        open.close(Duration.ZERO);
        LogCut.killAndCut(target, copy, (double) insideMarker / Files.size(segment));
        target.restart();
        flow.restart();
        pair.awaitExactCopy();
    }

    /** The backlog needs more than the transaction timeout at this rate. Heartbeats would stall behind it. */
    @Test
    void aSlowTargetAbortsNoTransaction() {
        JavaClients.createTopic(pair.source(), TOPIC, 1, Map.of());
        try (var producer = JavaClients.producer(pair.source(), Map.of());
                Admin admin = JavaClients.admin(pair.target())) {
            for (int i = 0; i < 1500; i++) {
                var unused = producer.send(new ProducerRecord<>(TOPIC, "x".repeat(10_000)));
            }
            var everyone = new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.CLIENT_ID, null));
            var rate = new ClientQuotaAlteration.Op("producer_byte_rate", 200_000.0);
            JavaClients.get(admin.alterClientQuotas(List.of(new ClientQuotaAlteration(everyone, List.of(rate))))
                    .all());
        }
        JavaClients.createTopic(pair.target(), ClusterPair.COPY, 1, Map.of());
        PeerProcess flow = pair.startFlow(
                peers, "here.producer.transaction.timeout.ms=40000", "here->east.emit.heartbeats.enabled=false");
        Awaitility.await()
                .atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(() -> assertThat(JavaClients.readAll(pair.target(), ClusterPair.COPY)
                                .size())
                        .isEqualTo(1500));
        assertThat(flow.log()).doesNotContain("retrying", "stalled");
    }

    private void copyThroughAKillOf(OttlaProcess broker) {
        try (Workload workload = Workload.single(pair.source(), TOPIC, 3)) {
            PeerProcess flow = pair.startFlow(peers, "ottla.stall.ms=5000");
            pair.awaitProgress();
            broker.kill9();
            Awaitility.await("the flow's stall").until(() -> isStalled(flow));
            broker.restart();
            workload.awaitProgress(500);
            workload.finish();
            Awaitility.await("the end of the stall").until(() -> !isStalled(flow));
        }
        pair.awaitExactCopy();
    }

    private static boolean isStalled(PeerProcess flow) {
        String log = flow.log();
        return log.lastIndexOf("is stalled since") > log.lastIndexOf("is no longer stalled");
    }

    private void writeAndAwaitCopy(int records) {
        JavaClients.produce(pair.source(), TOPIC, 0, records);
        pair.awaitExactCopy();
    }

    private Path folderWithJarOf(String peerSource) {
        Path plugins = peers.folder("plugins");
        String classes = peers.folder("classes").toString();
        String source = Build.peerSources().resolve(peerSource).toString();
        String mirrorMaker = Clients.requirePeer("kafka-connect") + "/*";
        ClientProcess.command(jdkTool("javac"), "-proc:none", "-cp", mirrorMaker, "-d", classes, source)
                .output();
        ClientProcess.command(jdkTool("jar"), "cf", plugins + "/plugin.jar", "-C", classes, ".")
                .output();
        return plugins;
    }

    private static String jdkTool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }
}
