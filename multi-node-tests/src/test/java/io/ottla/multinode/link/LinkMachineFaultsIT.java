package io.ottla.multinode.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.clock.ClockAgentJar;
import io.ottla.multinode.harness.ClientProcess;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeNetwork;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Place;
import io.ottla.multinode.harness.SmallDisk;
import io.ottla.multinode.workload.Workload;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Disks, clocks and the network fail between two clusters of one node. */
@Tag("long")
@Tag("part:mirror")
class LinkMachineFaultsIT {
    private static final String TOPIC = "orders";
    private static final NodeSettings EAST = NodeSettings.named("link-east");
    private static final NodeSettings WEST = NodeSettings.named("link-west");

    @TempDir
    Path folder;

    @Test
    void theNetworkIsCutInEachDirectionWhileTheClocksDiffer() {
        String later = ClockAgentJar.in(folder).option(Duration.ofHours(1));
        try (NodeNetwork network = NodeNetwork.create(2);
                OttlaProcess east = OttlaProcess.start(EAST.at(Place.in(network, 1)));
                OttlaProcess west =
                        OttlaProcess.start(WEST.at(Place.in(network, 2)).withEnvironment("OTTLA_OPTS", later));
                Workload workload = Workload.single(east.bootstrap(), TOPIC, 3)) {
            Operator operator = Operator.link(
                    west, TOPIC, east.bootstrap(), "--set", "request.timeout.ms=2000", "--set", "stall.ms=3000");
            for (int from = 1; from <= 2; from++) {
                network.cutOneWay(from, 3 - from);
                operator.awaitStatus("SOURCE_LOST", "stalled since");
                network.heal();
                operator.awaitStatus("MIRRORING");
            }
            operator.finish(workload, Optional.empty());
        }
    }

    @Test
    void theTargetsDiskIsFull() {
        try (SmallDisk disk = SmallDisk.mount(128);
                OttlaProcess east = OttlaProcess.start(EAST);
                OttlaProcess west = OttlaProcess.start(WEST.withData(disk.folder("data")));
                Workload workload = Workload.single(east.bootstrap(), TOPIC, 3)) {
            Operator operator = Operator.link(west, TOPIC, east.bootstrap(), "--set", "stall.ms=3000");
            operator.awaitStatus("MIRRORING");
            disk.fillUp();
            workload.awaitProgress(10_000);
            operator.awaitStatus("stalled since", "no space left");
            disk.free();
            operator.finish(workload, Optional.empty());
        }
    }

    @Test
    void aFailoverNeedsNoSourceAndIgnoresAnotherClusterAtItsAddress() {
        try (OttlaProcess east = OttlaProcess.start(EAST);
                OttlaProcess west = OttlaProcess.start(WEST)) {
            Operator operator = mirrored(east, west);
            east.kill9();
            east.wipe();
            east.restart();
            JavaClients.produce(east.bootstrap(), TOPIC, 0, 30);
            operator.awaitStatus("SOURCE_CHANGED", "but the source is cluster");
            east.kill9();
            assertThat(operator.command("promote", "--all").run().out()).contains("use failover");
            operator.command("failover", "--all").output();
            JavaClients.produce(west.bootstrap(), TOPIC, 0, 1);
            assertThat(JavaClients.readAll(west.bootstrap(), TOPIC)).hasSize(11);
            assertThat(west.log()).doesNotContain("AdminClient clientId=ottla-mirror-");
        }
    }

    @Test
    void aSourceThatLostRecordsIsFollowedOnlyWithConsent() {
        try (OttlaProcess east = OttlaProcess.start(EAST);
                OttlaProcess west = OttlaProcess.start(WEST)) {
            Operator operator = mirrored(east, west);
            east.terminate();
            ClientProcess.command("cp", "-a", east.data() + "/.", folder.toString())
                    .output();
            east.restart();
            JavaClients.produce(east.bootstrap(), TOPIC, 0, 10);
            operator.awaitCaughtUp();
            east.terminate();
            east.wipe();
            ClientProcess.command("cp", "-a", folder + "/.", east.data().toString())
                    .output();
            east.restart();
            operator.awaitStatus("DIVERGED");
            JavaClients.produce(east.bootstrap(), TOPIC, 0, 30);
            assertThat(JavaClients.readAll(west.bootstrap(), TOPIC)).hasSize(20);

            operator.command("resume", "--all", "--accept-loss").output();
            operator.awaitCaughtUp();
            assertThat(stamps(west)).hasSize(40).isEqualTo(stamps(east));
        }
    }

    @Test
    void aBatchOf64MebibytesIsCopied() {
        try (OttlaProcess east = OttlaProcess.start(EAST.withHeapMiB(1024));
                OttlaProcess west = OttlaProcess.start(WEST.withHeapMiB(1024));
                var producer = JavaClients.producer(
                        east.bootstrap(), Map.of("max.request.size", 65 << 20, "buffer.memory", 65L << 20))) {
            Operator operator = mirrored(east, west);
            JavaClients.get(producer.send(new ProducerRecord<>(TOPIC, "x".repeat(64 << 20))));
            operator.awaitCaughtUp();
            assertThat(JavaClients.ends(west.bootstrap(), TOPIC)).containsValue(11L);
        }
    }

    private static Operator mirrored(OttlaProcess east, OttlaProcess west) {
        JavaClients.createTopic(east.bootstrap(), TOPIC, 1, Map.of("max.message.bytes", String.valueOf(65 << 20)));
        JavaClients.produce(east.bootstrap(), TOPIC, 0, 10);
        Operator operator = Operator.link(west, TOPIC, east.bootstrap());
        operator.awaitCaughtUp();
        return operator;
    }

    private static List<String> stamps(OttlaProcess node) {
        return JavaClients.readAll(node.bootstrap(), TOPIC).stream()
                .map(record -> record.offset() + " " + record.timestamp() + " " + record.leaderEpoch())
                .toList();
    }
}
