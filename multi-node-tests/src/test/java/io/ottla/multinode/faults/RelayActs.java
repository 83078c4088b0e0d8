package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.S3Server;
import io.ottla.multinode.harness.StoreProxy;
import io.ottla.multinode.workload.Load.Work;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/** What happens to replication through the store (safety rule R15). Each act has a topic of its own with that path. */
final class RelayActs {
    private static final int RECORDS = 100;

    private RelayActs() {}

    static void hang(Scene scene, int victim) {
        S3Server store = scene.stage().store();
        bypass(scene, victim, store::pause, store::resume);
    }

    static void lose(Scene scene, int victim) {
        falsify(scene, victim, StoreProxy.Fault.LOSES);
    }

    static void damage(Scene scene, int victim) {
        falsify(scene, victim, StoreProxy.Fault.DAMAGES);
    }

    private static void falsify(Scene scene, int victim, StoreProxy.Fault fault) {
        StoreProxy proxy = scene.stage().proxy();
        bypass(scene, victim, () -> proxy.cause(fault), () -> proxy.cause(StoreProxy.Fault.NONE));
    }

    /** Writes go on with all replicas in sync, and a warning says what they cost. */
    private static void bypass(Scene scene, int leader, Runnable begin, Runnable end) {
        List<Integer> others = scene.others(leader).stream()
                .filter(node -> !Stage.rack(node).equals(Stage.rack(leader)))
                .toList();
        String topic = scene.createTopic(
                "bypassed",
                List.of(leader, others.get(0), others.get(1)),
                Map.of("ottla.replication.path", "store", "min.insync.replicas", "3"));
        JavaClients.produce(scene.cluster().bootstrap(), topic, 0, RECORDS);
        scene.note("the store fails");
        begin.run();
        try {
            scene.assertLeadersSettle(() -> {
                JavaClients.produce(scene.cluster().bootstrap(), topic, 0, RECORDS);
                scene.awaitWarning(scene.nodes(), "store_replication");
                scene.watch().awaitProgress(Set.of(Work.RECORDS, Work.TRANSACTIONS));
            });
        } finally {
            end.run();
        }
        scene.note("the store is well again");
        scene.awaitWhole();
        JavaClients.produce(scene.cluster().bootstrap(), topic, 0, RECORDS);
        assertThat(JavaClients.readAll(scene.cluster().bootstrap(), topic))
                .map(ConsumerRecord::offset)
                .containsExactlyElementsOf(
                        LongStream.range(0, 3 * RECORDS).boxed().toList());
        scene.deleteTopic(topic);
    }
}
