package io.ottla.multinode.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.CpuHogs;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.workload.Load.Work;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;

/** Acts on the processes of nodes: they end, stand still or get too little CPU. */
final class ProcessActs {
    /** A node that is silent for 30 s is downed by right. A pause lasts that long only if the leaders move late. */
    private static final Duration NEARLY_DOWNED = Duration.ofSeconds(25);
    /** Longer than the producers wait for an answer, so that they send again what the nodes have or will have. */
    private static final Duration PAUSE_OF_ALL = Duration.ofSeconds(6);

    private static final int STRIKES_OF_A_STORM = 4;
    private static final int RECORDS_BELOW_MINIMUM = 384;

    private ProcessActs() {}

    static Fault kill(Scene scene, int victim) {
        scene.kill(victim);
        return new Fault(() -> scene.goOnWithout(victim), scene.node(victim)::relaunch);
    }

    static Fault stop(Scene scene, int victim) {
        scene.node(victim).sigterm();
        return new Fault(() -> scene.goOnWithout(victim), () -> {
            scene.awaitCleanExit(victim);
            scene.node(victim).relaunch();
        });
    }

    /** A node stands still, and its leaderships move. Only the controller's node may restart (safety rule M10). */
    static Fault pause(Scene scene, int victim) {
        Restarts restarts = new Restarts(scene.cluster());
        int logged = downingsFenced(scene, victim);
        long begun = System.nanoTime();
        scene.node(victim).sigstop();
        Runnable check = () -> {
            scene.awaitLeadersLeave(victim);
            if (victim == scene.controller()) {
                assertThat(downingsFenced(scene, victim))
                        .as("the next controller gives a downed node no new interval")
                        .isGreaterThan(logged);
            }
        };
        return new Fault(check, () -> {
            ReplacedLeader replaced = ReplacedLeader.of(scene, victim);
            scene.node(victim).sigcont();
            replaced.assertDeniesNoRecord();
            if (scene.hasOneAct() && Scene.since(begun).compareTo(NEARLY_DOWNED) < 0) {
                scene.awaitWhole();
                scene.note("restarts of the controller's node: " + restarts.assertOnlyOfController());
            }
        });
    }

    private static int downingsFenced(Scene scene, int victim) {
        return (int) scene.others(victim).stream()
                .flatMap(node -> scene.node(node).log().lines())
                .filter(line -> line.contains("fencing broker " + victim + ": its node was downed"))
                .count();
    }

    /** Two are killed at once. All work goes on when one of them is back. */
    static void killTwo(Scene scene, int victim) {
        int second = scene.anyOf(scene.others(victim));
        scene.kill(victim);
        scene.kill(second);
        scene.start(second);
        scene.goOnWithout(victim);
        scene.start(victim);
    }

    static void killAll(Scene scene, int victim) {
        scene.nodes().forEach(scene::kill);
        scene.start(scene.shuffled(scene.nodes()));
    }

    /** All nodes stand still together, as on a host that is suspended. No node has a reason to take over from another. */
    static void pauseAll(Scene scene, int victim) {
        scene.assertLeadersSettle(() -> {
            for (int pause = 0; pause < Form.of(1, 3); pause++) {
                scene.cluster().nodes().forEach(OttlaProcess::sigstop);
                scene.hold(PAUSE_OF_ALL);
                scene.shuffled(scene.cluster().nodes()).forEach(OttlaProcess::sigcont);
                scene.awaitWhole();
            }
        });
    }

    /** The only follower is fenced while appends wait for it. A producer without idempotence stores none twice (safety rule R10). */
    static void pauseBelowMinimum(Scene scene, int victim) {
        int leader = scene.controller();
        int follower = scene.anyOf(scene.others(leader));
        String topic = scene.createTopic("pair", List.of(leader, follower), Map.of("min.insync.replicas", "2"));
        String bootstrap = scene.node(leader).bootstrap();
        try (Producer<String, String> producer =
                JavaClients.producer(bootstrap, Map.of("enable.idempotence", false, "acks", "all"))) {
            IntFunction<Future<RecordMetadata>> send =
                    number -> producer.send(new ProducerRecord<>(topic, "key-" + number, "x".repeat(1_000)));
            JavaClients.get(send.apply(0));
            scene.node(follower).sigstop();
            List<Future<RecordMetadata>> sent =
                    IntStream.range(1, RECORDS_BELOW_MINIMUM).mapToObj(send).toList();
            scene.cluster().awaitAgreement(scene.others(follower).toArray(Integer[]::new));
            scene.node(follower).sigcont();
            sent.forEach(JavaClients::get);
        }
        assertThat(JavaClients.readAll(bootstrap, topic))
                .extracting(ConsumerRecord::key)
                .doesNotHaveDuplicates()
                .hasSize(RECORDS_BELOW_MINIMUM);
        scene.deleteTopic(topic);
    }

    /** The controller stands still while another node starts. Once it is replaced, it goes on and answers what it was asked. */
    static void pauseBesideStart(Scene scene, int victim) {
        int controller = scene.controller();
        int starting = victim == controller ? scene.anyOf(scene.others(victim)) : victim;
        scene.stop(starting);
        scene.node(starting).relaunch();
        scene.watch()
                .await(
                        "node " + starting + " answers",
                        () -> assertThat(scene.node(starting).health("live")).isEqualTo(200));
        int logged = downingsFenced(scene, controller);
        scene.note("pause " + controller);
        scene.node(controller).sigstop();
        // A starting node is not always ready to vote, and then nobody can replace the controller.
        long begun = System.nanoTime();
        scene.watch()
                .await(
                        "another controller",
                        () -> assertThat(downingsFenced(scene, controller) > logged
                                        || Scene.since(begun).compareTo(NEARLY_DOWNED) > 0)
                                .isTrue());
        scene.node(controller).sigcont();
    }

    /** Every node is restarted in turn. The next one stops as soon as the one before is ready. */
    static void roll(Scene scene, int victim) {
        for (int node : scene.shuffled(scene.nodes())) {
            scene.stop(node);
            scene.goOnWithout(node);
            scene.start(node);
        }
    }

    /** Again and again some nodes are killed, halted or told to end, and come back before the cluster has recovered. */
    static void storm(Scene scene, int victim) {
        for (int strike = 0; strike < STRIKES_OF_A_STORM; strike++) {
            List<Integer> victims =
                    scene.shuffled(scene.nodes()).subList(0, 1 + scene.random().nextInt(3));
            for (int number : victims) {
                String signal = scene.anyOf(List.of("TERM", "STOP", "KILL"));
                scene.note(signal + " " + number);
                switch (signal) {
                    case "TERM" -> scene.node(number).terminate();
                    case "STOP" -> scene.node(number).sigstop();
                    default -> scene.node(number).kill9();
                }
            }
            scene.hold(Duration.ofMillis(scene.random().nextInt(2_500)));
            victims.stream().map(scene::node).forEach(OttlaProcess::revive);
            scene.hold(Duration.ofMillis(scene.random().nextInt(8_000)));
        }
    }

    /** CPU hogs run beside the nodes for 3 to 10 s. */
    static void starve(Scene scene, int victim) {
        Duration length = Duration.ofSeconds(3 + scene.random().nextInt(8));
        Restarts restarts = new Restarts(scene.cluster());
        scene.assertLeadersSettle(() -> {
            try (CpuHogs hogs = CpuHogs.start()) {
                scene.hold(length);
                scene.watch().awaitProgress(Set.of(Work.RECORDS));
                assertThat(hogs.areAlive()).as("all %s hogs spin", hogs.count()).isTrue();
            }
            scene.awaitWhole();
        });
        scene.note("restarts of the controller's node: " + restarts.assertOnlyOfController());
    }
}
