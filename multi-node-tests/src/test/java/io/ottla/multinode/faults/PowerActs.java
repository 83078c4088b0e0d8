package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.FaultyDisk;
import io.ottla.multinode.harness.JavaClients;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;

/** Machines lose power, and with it what their nodes have not fsynced. */
final class PowerActs {
    private static final String FLUSH = "log.flush.interval.messages";
    private static final ConfigResource ALL_BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

    private PowerActs() {}

    /** The other replicas have what it loses. */
    static Fault one(Scene scene, int victim) {
        scene.kill(victim);
        losePower(scene, victim);
        return new Fault(() -> scene.goOnWithout(victim), scene.node(victim)::relaunch);
    }

    /** The processes of the others are killed too, and return first. The shortened logs must not win (safety rule M13). */
    static void oneAndKillOthers(Scene scene, int victim) {
        scene.shuffled(scene.nodes()).forEach(scene::kill);
        losePower(scene, victim);
        scene.start(scene.others(victim));
        scene.hold(Duration.ofMillis(scene.random().nextInt(3_000)));
        scene.start(victim);
    }

    /** A sole replica that is on its disk moves to the victim, which loses power as soon as the move has ended. */
    static void afterMove(Scene scene, int victim) {
        int source = scene.anyOf(scene.others(victim));
        SoleReplica sole = SoleReplica.on(scene, source);
        FaultyDisk.writeBack(scene.node(source).data());
        SoleReplica moved = sole.moveTo(victim);
        scene.kill(victim);
        losePower(scene, victim);
        scene.start(victim);
        moved.assertKept();
    }

    /** Only what is fsynced before its acknowledgement outlasts this, so the operator has asked for that some time before. */
    static void all(Scene scene, int victim) {
        setFlush(scene, AlterConfigOp.OpType.SET);
        scene.watch().awaitProgress();
        scene.cluster().nodes().forEach(node -> FaultyDisk.writeBack(node.data()));
        scene.watch().awaitProgress();
        scene.shuffled(scene.nodes()).forEach(scene::kill);
        scene.nodes().forEach(node -> losePower(scene, node));
        scene.start(scene.nodes());
        setFlush(scene, AlterConfigOp.OpType.DELETE);
    }

    private static void losePower(Scene scene, int node) {
        int files = FaultyDisk.losePower(
                scene.node(node).data(), new Random(scene.random().nextLong()));
        scene.note("node " + node + " loses unflushed bytes of " + files + " files");
    }

    /** Waits until every node has the change. */
    private static void setFlush(Scene scene, AlterConfigOp.OpType change) {
        try (Admin admin = JavaClients.admin(scene.cluster().bootstrap())) {
            // After a start of all nodes on a busy machine, the controller may change more than once.
            Awaitility.await("the change of " + FLUSH)
                    .atMost(ClusterOfProcesses.WITHIN)
                    .ignoreExceptions()
                    .untilAsserted(() -> JavaClients.get(admin.incrementalAlterConfigs(Map.of(
                                    ALL_BROKERS, List.of(new AlterConfigOp(new ConfigEntry(FLUSH, "1"), change))))
                            .all()));
            List<ConfigResource> brokers = scene.nodes().stream()
                    .map(node -> new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(node)))
                    .toList();
            scene.watch()
                    .await(
                            FLUSH + " on every node",
                            () -> assertThat(JavaClients.get(admin.describeConfigs(brokers)
                                                    .all())
                                            .values())
                                    .allMatch(
                                            config -> config.get(FLUSH).value().equals("1")
                                                    == (change == AlterConfigOp.OpType.SET)));
        }
    }
}
