package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeNetwork;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.S3Server;
import io.ottla.multinode.workload.Load.Work;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/** What happens to tiered storage on MinIO. Each act has a tiered topic of its own. */
final class StoreActs {
    private static final int RECORDS = 100;
    private static final Map<String, String> TIERED = Map.of(
            "remote.storage.enable", "true",
            "local.retention.bytes", "0",
            "ottla.tier.roll.ms", "300",
            "min.insync.replicas", "1",
            "unclean.leader.election.enable", "true");

    private StoreActs() {}

    /** The store dies or hangs for all nodes. Writes go on, and no leader changes for it. */
    static void stop(Scene scene, int victim) {
        String topic = create(scene, victim);
        S3Server store = scene.stage().store();
        boolean hangs = scene.random().nextBoolean();
        scene.note(hangs ? "pause the store" : "kill the store");
        scene.assertLeadersSettle(() -> {
            if (hangs) {
                store.pause();
            } else {
                store.stop();
            }
            write(scene, topic);
            scene.awaitWarning(List.of(victim), "tiered_storage");
            scene.watch().awaitProgress(Set.of(Work.RECORDS, Work.TRANSACTIONS));
        });
        scene.note("the store returns");
        if (hangs) {
            store.resume();
        } else {
            restart(store);
        }
        scene.awaitWhole();
        finish(scene, topic, 2 * RECORDS);
    }

    private static void restart(S3Server store) {
        try {
            store.start();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** One node loses the store, and another replica leads and copies (safety rule T16). */
    static void cut(Scene scene, int victim) {
        String topic = create(scene, victim);
        NodeNetwork network = scene.stage().network();
        network.cut(
                "store",
                NodeNetwork.TEST_HOST,
                network.hostOf(scene.cluster().site(victim)),
                NodeNetwork.Loss.STORE_PORT);
        write(scene, topic);
        scene.awaitWarning(List.of(victim), "tiered_storage");
        scene.watch()
                .await(
                        "another leader of " + topic,
                        () -> assertThat(scene.cluster().leader(topic, 0)).isIn(scene.others(victim)));
        finish(scene, topic, 2 * RECORDS);
        network.heal("store");
    }

    /** A replica that has missed records leads. The store has them, so they are not lost (safety rule T7). */
    static void electUncleanly(Scene scene, int victim) {
        int behind = scene.anyOf(scene.others(victim));
        String topic = scene.createTopic("stored", List.of(victim, behind), TIERED);
        TopicPartition partition = new TopicPartition(topic, 0);
        write(scene, topic);
        scene.stop(behind);
        scene.goOnWithout(behind);
        write(scene, topic);
        flush(scene.node(victim), topic);
        scene.kill(victim);
        scene.start(behind);
        scene.watch()
                .await(
                        "node " + behind + " leads " + partition,
                        () -> assertThat(scene.cluster().seenBy(behind).leader(partition))
                                .isEqualTo(behind));
        write(scene, topic);
        scene.start(victim);
        finish(scene, topic, 3 * RECORDS);
    }

    /** The only voter that survives has missed a topic. The cluster adopts it from the store (safety rule D1). */
    static void restoreInPlace(Scene scene, int victim) {
        List<Integer> voters = List.copyOf(scene.cluster().voters());
        int survivor = DisasterActs.voterNear(scene, victim);
        scene.stop(survivor);
        scene.goOnWithout(survivor);
        List<Integer> replicas = scene.shuffled(scene.others(survivor)).subList(0, 2);
        String topic = "stored-" + scene.round().number();
        OttlaProcess leader = scene.node(replicas.get(0));
        JavaClients.createTopic(leader.bootstrap(), new NewTopic(topic, Map.of(0, replicas)).configs(TIERED));
        write(scene, topic);
        flush(leader, topic);
        DisasterActs.silenceAllBut(scene, survivor);
        DisasterActs.goBackTo(scene, survivor, voters);
        scene.watch()
                .await(
                        "the restore of " + topic,
                        () -> assertThat(tier(scene.node(survivor), "restore --in-place"))
                                .contains(topic));
        scene.note("restore in place");
        tier(scene.node(survivor), "restore --in-place --execute");
        write(scene, topic);
        finish(scene, topic, 2 * RECORDS);
    }

    private static String create(Scene scene, int leader) {
        List<Integer> others = scene.shuffled(scene.others(leader));
        String topic = scene.createTopic("stored", List.of(leader, others.get(0), others.get(1)), TIERED);
        write(scene, topic);
        flush(scene.node(leader), topic);
        return topic;
    }

    private static void write(Scene scene, String topic) {
        JavaClients.produce(scene.cluster().bootstrap(), topic, 0, RECORDS);
    }

    private static void flush(OttlaProcess node, String topic) {
        tier(node, "flush --topic " + topic);
    }

    static String tier(OttlaProcess node, String words) {
        return Ottla.through(node, ("tier " + words).split(" ", -1)).output();
    }

    private static void finish(Scene scene, String topic, int records) {
        OttlaProcess leader = scene.node(scene.cluster().leader(topic, 0));
        flush(leader, topic);
        tier(leader, "check --records --topic " + topic);
        assertThat(JavaClients.readAll(scene.cluster().bootstrap(), topic))
                .map(ConsumerRecord::offset)
                .containsExactlyElementsOf(LongStream.range(0, records).boxed().toList());
        scene.deleteTopic(topic);
    }
}
